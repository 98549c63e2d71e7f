package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.healing.RecoveryPlan;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.authoring.TalkStudio;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.application.training.tour.Tour;
import io.lifeboat.console.ui.dock.Dock;
import io.lifeboat.console.ui.dock.alarms.AlarmBanner;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.action.Actions.Refusal;
import io.lifeboat.console.ui.kit.clock.ClockControls;
import io.lifeboat.console.ui.kit.context.Navigator;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.NodeCaches;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.StyleSheetReloader;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.classroom.ClassBanner;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.degradation.DegradationTab;
import io.lifeboat.console.ui.pages.hosts.ProcessesOffer;
import io.lifeboat.console.ui.shell.frame.FooterView;
import io.lifeboat.console.ui.shell.frame.MessageLine;
import io.lifeboat.console.ui.shell.frame.NavigationRail;
import io.lifeboat.console.ui.shell.frame.Screens;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.shell.frame.WindowScene;
import io.lifeboat.console.ui.shell.frame.WorkspaceLayout;
import io.lifeboat.console.ui.shell.glossary.ShowMeOffer;
import io.lifeboat.console.ui.shell.help.HelpView;
import io.lifeboat.console.ui.shell.palette.FaultEntries;
import io.lifeboat.console.ui.shell.palette.HelpEntries;
import io.lifeboat.console.ui.shell.palette.PaletteEntries;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.shell.status.StatusBand;
import io.lifeboat.console.ui.shell.tour.TourHost;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import io.lifeboat.console.ui.stage.speaker.StageLink;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignO;

/**
 * Assembles the window. {@link ConsolePanels} holds the pages and tabs, {@link CommandDispatcher}
 * handles keys and buttons, and {@link FrameLoop} schedules drawing.
 */
public final class ConsoleWindow implements Navigator {
  private final WindowRole role;
  private final ViewContext context;
  private final I18n i18n;
  private final FilePicker files;
  private final Display display;
  private final BooleanProperty isSimulated = new SimpleBooleanProperty();
  private final MessageLine message = new MessageLine();
  private final StatusBand status;
  private final FooterView footer;
  private final NavigationRail rail;
  private final HealingController healing;
  private final Presentation presentation;
  private final ReplayCoordinator replay;
  private final ConsolePanels panels;
  private final WindowBody body;
  private final Overlays overlays;
  private final StageMenu stageMenu;
  private final CommandDispatcher commands;
  private final FrameLoop frames;
  private final Optional<ClassBanner> classBanner;
  private final Optional<PolicyController> policies;
  private @Nullable Confirmation quitQuestion;
  private final StackPane root = new StackPane();
  private Stage stage = new Stage();

  public ConsoleWindow(
      WindowSetup setup,
      WindowServices services,
      Display display,
      I18n i18n,
      Appearance appearance) {
    this.i18n = i18n;
    this.display = display;
    role = setup.role();
    WindowServices.ClusterAccess cluster = services.cluster();
    files = services.files();
    Actions actions = new Actions(cluster.commands(), display::latest);
    actions.setOnRefused(this::onCommandRefused);
    actions.setOnDataLoss(this::askBeforeDataLoss);
    context = new ViewContext(display, actions, i18n, appearance, this);
    policies = Optional.ofNullable(services.workbench()).map(WindowServices.Workbench::policies);
    footer = new FooterView(i18n, display);
    VBox foot = new VBox();
    replay =
        new ReplayCoordinator(
            context, role, cluster.liveReplay(), root, foot, this::isFocusElsewhere);
    AlarmActions alarms =
        new AlarmActions(
            context, action -> replay.isShowingHistory() || cluster.alarms().test(action));
    AlarmBanner alarmBanner = new AlarmBanner(display, alarms, i18n);
    status =
        new StatusBand(
            context,
            alarmBanner,
            () -> run(ShellCommand.HEAL_ALL),
            () -> run(ShellCommand.ALARM_ADVICE));
    healing =
        new HealingController(
            display,
            actions,
            alarms::submit,
            this::canLockFaults,
            text -> showMessage(i18n.text(text)));
    panels =
        new ConsolePanels(
            context,
            setup,
            services,
            new ConsolePanels.Handlers(
                alarms, healing, processesOffer(), this::run, this::canReplay));
    rail = new NavigationRail(panels.centre(), i18n, this::run);
    rail.show(panels.pagesInUse(display.shown()));
    body =
        new WindowBody(
            new WindowBody.Parts(rail, status, panels.workspace(), foot, footer),
            panels.registry(),
            display,
            appearance);
    RoleMarks.apply(role, status, rail, body, isSimulated, i18n);
    presentation =
        new Presentation(
            context,
            root,
            body,
            cluster.recentFacts(),
            new ClockControls("stage-clock", context, this::run),
            this::showMessage);
    ShowMeOffer showMe =
        new ShowMeOffer(
            i18n,
            Optional.ofNullable(role.otherClusters())
                .map(WindowRole.OtherClusters::demonstrate)
                .orElse(null));
    HelpView help = new HelpView(context, showMe, body, panels.registry()::describe);
    overlays =
        new Overlays(
            root,
            body,
            context,
            message,
            help,
            paletteEntries(alarms, new HelpEntries(i18n, help, showMe))::entries,
            () -> panels.registry().parts(display.shown()),
            new TourHost(this::openForTour, presentation::isReplaying, actions::submitStep));
    stageMenu = new StageMenu(context, overlays, services.files(), role.otherClusters());
    TalkStudio talks = setup.talks();
    if (talks != null && role.canRunDemos()) {
      stageMenu.offerOwnTalks(open ->
          new OwnTalks(context, overlays, files, presentation, talks, healing::isStep, open));
    }
    panels.dock().events().setOnGlossaryLookup(help::openTerm);
    panels.drills().ifPresent(this::connectDrills);
    classBanner =
        Optional.ofNullable(setup.classroom()).map(it -> new ClassBanner(it.trainee(), i18n));
    classBanner.ifPresent(this::addClassBanner);
    List<Node> covers =
        Stream.concat(overlays.nodes().stream(), presentation.topLayers().stream()).toList();
    commands =
        new CommandDispatcher(
            context,
            role,
            root,
            new CommandDispatcher.Parts(panels, overlays, alarms, alarmBanner, healing, replay),
            new CommandDispatcher.StageParts(
                presentation,
                stageMenu,
                new PictureSaver(root, body, covers, this::drawNow, services.files(), i18n)));
    frames =
        new FrameLoop(
            () -> hidesCluster() ? ConsoleReducer.initial().state() : cluster.states().get(),
            root,
            display,
            panels,
            replay,
            healing,
            presentation,
            this::isAnyWindowVisible,
            this::draw);
    root.getChildren().add(body);
    root.getChildren().addAll(presentation.cards());
    root.getChildren().addAll(covers);
    addLayoutTools();
    display.presentingProperty().addListener((o, was, is) -> panels.ring().requestFocus());
    display.presentingProperty().subscribe(message::setPresenting);
    message.keepAbove(
        () -> display.presentingProperty().get() ? 0 : foot.getHeight() - footer.getHeight());
    bindAppearance();
  }

  private void connectDrills(DrillUiCoordinator drills) {
    drills.frame().ifPresent(body::showAbovePage);
    overlays.tour().setOnDrill(drills::startFirstDrill);
  }

  private void addClassBanner(ClassBanner banner) {
    body.showAbovePage(banner);
    overlays.repeatOnCover(banner.text());
  }

  private PaletteEntries paletteEntries(AlarmActions alarms, HelpEntries help) {
    FaultEntries faults =
        new FaultEntries(context, panels.side()::openFaultForm, panels.side()::showLedger);
    return new PaletteEntries(
        context,
        command -> commands.offers(command),
        this::run,
        healing,
        () -> help.withPages(panels.registry().paletteEntries()),
        List.of(
            () -> role.canInjectFaults() ? faults.entries() : List.of(),
            panels::shortcuts,
            () -> stageMenu.entries(),
            this::roleEntries,
            replay::entries,
            () -> panels.drills().map(DrillUiCoordinator::entries).orElse(List.of()),
            alarms::entries));
  }

  private List<PaletteEntry> roleEntries() {
    if (role instanceof WindowRole.Viewer(_, RecordingOrigin origin)
        && origin.backToLive() != null) {
      return List.of(PaletteEntry.of(i18n.text(ReplayMsg.TO_LIVE), "", origin.backToLive()));
    }
    return role.otherClusters() == null
        ? List.of()
        : List.of(
            PaletteEntry.of(i18n.text(UiMsg.NEW_CLUSTER_OPEN), "", () -> askForNewCluster(false)));
  }

  private void addLayoutTools() {
    WorkspaceLayout workspace = panels.workspace();
    if (role.otherClusters() != null) {
      footer.addNewClusterLink(() -> askForNewCluster(false));
    }
    footer.addTool(
        "toggle-dock", MaterialDesignD.DOCK_BOTTOM, UiMsg.CMD_TOGGLE_BOTTOM, workspace::toggleDock);
    footer.addTool(
        "toggle-side", MaterialDesignD.DOCK_RIGHT, UiMsg.CMD_TOGGLE_SIDE, workspace::toggleSide);
    footer.addTool(
        "detach-page",
        MaterialDesignO.OPEN_IN_NEW,
        UiMsg.DETACH,
        () -> panels.registry().toggleDetached(panels.centre().selected()));
  }

  private void bindAppearance() {
    Appearance appearance = context.appearance();
    root.layoutBoundsProperty()
        .subscribe((_, size) -> appearance.setWindowSize(size.getWidth(), size.getHeight()));
    appearance
        .themeProperty()
        .addListener((o, was, is) -> {
          panels.ring().setPalette(is.palette());
          restyle();
        });
    appearance.textScaleProperty().addListener((o, was, is) -> restyle());
    StyleSheetReloader.onChange(this::restyle);
    i18n.languageProperty()
        .addListener((o, was, is) -> {
          panels.ring().refresh();
          footer.show(display.shown());
          stage.setTitle(RoleMarks.title(role, i18n));
        });
  }

  /** Does nothing once the scene shows another cluster. */
  private void applyTheme() {
    if (root.getScene() != null) {
      Themes.apply(root.getScene(), context.appearance().theme(), context.appearance().textScale());
    }
  }

  private void restyle() {
    applyTheme();
    panels.registry().restyle();
    panels.ring().refresh();
  }

  // Other clusters

  private ProcessesOffer processesOffer() {
    return role.otherClusters() == null
        ? new ProcessesOffer(RoleMarks.whyNoProcesses(role), null)
        : new ProcessesOffer(DeploymentMsg.HOSTS_TURN_ON_MEANS, () -> askForNewCluster(true));
  }

  private void askForNewCluster(boolean wantsProcesses) {
    NewClusterView form =
        new NewClusterView(
            i18n,
            files,
            NewClusterSettings.of(display.latest(), wantsProcesses),
            Objects.requireNonNull(role.otherClusters()).start(),
            overlays::close);
    overlays.showForm(form);
    form.focus();
  }

  /**
   * Starts a demonstration.
   *
   * @param afterwards called when the user leaves the presentation mode, with the demonstration
   *     from where it was left; empty if there is nothing to resume
   * @param reopen opens a demonstration on a new cluster
   */
  public void startDemo(Demo demo, Consumer<Optional<Demo>> afterwards, Consumer<Demo> reopen) {
    if (demo.mode() == Demo.Mode.SHOW_ME) {
      body.keepWindowed();
    }
    presentation.startDemo(demo, DrillController.randomSeed(), reopen);
    Talk talk = presentation.talk().orElseThrow();
    stageMenu.setOnDemonstrate(reopen);
    display
        .presentingProperty()
        .addListener((o, was, is) ->
            afterwards.accept(Optional.of(talk).filter(Talk::isUnfinished).map(Talk::bookmark)));
  }

  /**
   * Like {@link #startDemo}, with a speaker's window, which places the stage too.
   *
   * @param connect returns that window, attached to this stage
   */
  public void startTalk(
      Demo demo,
      Consumer<Optional<Demo>> afterwards,
      Consumer<Demo> reopen,
      Function<StageLink, SpeakerWindow> connect) {
    body.keepWindowed();
    startDemo(demo, afterwards, reopen);
    // The speaker's first picture of this stage must have its figures and its caption.
    drawNow();
    SpeakerWindow speaker = connect.apply(commands.stageLink());
    commands.setSpeaker(speaker);
    display.presentingProperty().addListener((o, was, is) -> speaker.close());
  }

  public Presentation presentation() {
    return presentation;
  }

  /** Asks what to show on the stage. */
  public void openStageChooser() {
    stageMenu.toggle();
  }

  /** Asks a question that concerns the whole window. It is visible in a presentation too. */
  public void confirm(Text text, MessageKey verb, Runnable action) {
    ask(text, verb, action);
  }

  /** Quits, but asks first while a drill is running. A second request needs no answer. */
  public void confirmQuit(Runnable quit) {
    if (!isDrillRunning() || (quitQuestion != null && quitQuestion.isVisible())) {
      quit.run();
    } else {
      boolean isGuest = role instanceof WindowRole.TeamMember;
      quitQuestion =
          ask(Text.of(isGuest ? DrillMsg.QUIT_ASK_TEAM : DrillMsg.QUIT_ASK), ClassMsg.QUIT, quit);
    }
  }

  private boolean isDrillRunning() {
    DrillController drills = role.drills();
    return drills != null && drills.isRunning();
  }

  private Confirmation ask(Text text, MessageKey verb, Runnable action) {
    Confirmation question = new Confirmation("window", i18n);
    if (overlays.layer().isInView().get()) {
      overlays.showQuestion(question, List.of());
    } else {
      body.setTop(question);
    }
    question.ask(text, verb, action);
    return question;
  }

  /** Whether faults can be locked, which only instructors and presenters may do. */
  private boolean canLockFaults() {
    return role instanceof WindowRole.Instructor || display.presentingProperty().get();
  }

  // On the screen

  /** Puts the window on the screen and starts drawing. */
  public void show(Stage on) {
    stage = on;
    WindowScene.setRoot(stage, root);
    applyTheme();
    stage.setTitle(RoleMarks.title(role, i18n));
    stage.setMinWidth(1000);
    stage.setMinHeight(640);
    Screens.fit(stage);
    // Esc leaves the presentation mode, and with it the full screen.
    stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
    stage.setFullScreenExitHint("");
    // The user's role decides which page is open. It must not change after the first frame.
    showDrillAndClass();
    stage.show();
    // A stage that is already showing lays out a new root later. Until then the ring is not in it.
    root.applyCss();
    root.layout();
    panels.ring().requestFocus();
    frames.start();
  }

  /** Stops drawing, and closes the separate windows of panels. */
  public void stop() {
    frames.stop();
    panels.registry().attachAll();
    NodeCaches.release(panels.ring());
  }

  /** The scene of the window; null before it is shown and after another one has replaced it. */
  public @Nullable Scene scene() {
    return root.getScene();
  }

  /** The window over which dialogs open: the speaker's view while that is open. */
  public @Nullable Window dialogOwner() {
    return overlays.layer().window();
  }

  /** The user's layout of this window. */
  public WindowLayout layout() {
    return new WindowLayout(panels.workspace(), panels.registry());
  }

  /** What the user has selected. */
  public WindowSelection selection() {
    Map<String, String> chosen = panels.registry().selectedPanels();
    // A user who comes back from a drill wants to see the cluster, not the list of drills.
    chosen.replaceAll((group, id) -> DrillUiCoordinator.PAGE.equals(id) ? ClusterPage.ID : id);
    return new WindowSelection(
        display.selected(),
        panels.dock().events().openEventSequence(),
        chosen,
        panels.workspace().hasSide(ClusterPage.ID),
        display.faultDurationMsProperty().get(),
        display.absoluteTimeProperty().get());
  }

  /** Selects what the user had selected in an earlier window on this cluster. */
  public void select(WindowSelection selection) {
    display.selectedProperty().set(selection.node());
    display.faultDurationMsProperty().set(selection.faultDurationMs());
    display.absoluteTimeProperty().set(selection.absoluteTime());
    if (selection.isSideOpen()) {
      panels.workspace().addSide(ClusterPage.ID);
    }
    panels.registry().restoreSelection(selection.panels());
    Long event = selection.event();
    if (event != null) {
      // The explanation is written before the first frame has chosen the algorithm's terms.
      i18n.useTerminology(display.shown().run().engine(), display.shown().system());
      panels.dock().events().open(event);
    }
  }

  /** Covers the window with a message and blocks all keys and clicks, or uncovers it. */
  public void setBlocked(boolean on) {
    if (on) {
      panels.registry().attachAll();
    }
    overlays.setBlocked(on);
    if (!on) {
      panels.ring().requestFocus();
    }
  }

  /** Shows a trainee the team, and covers the window while the trainee has to wait. */
  public void showExercise(ExerciseStatus exercise) {
    overlays.showExercise(exercise, this::setBlocked);
  }

  /** Shows a closing message on top of everything else. */
  public void showClosing() {
    // A talk that changes its cluster has a card that says so.
    if (presentation.talk().filter(talk -> talk.phase() == Talk.Phase.PREPARING).isEmpty()) {
      overlays.showClosing();
    }
  }

  @Override
  public void showMessage(String text) {
    overlays.layer().showMessage(text);
  }

  private void askBeforeDataLoss(ActionItem action) {
    DataLossOverlay.show(overlays, i18n, action, () -> context.actions().confirm(action.command()));
  }

  private void onCommandRefused(Refusal refused) {
    showMessage(i18n.text(UiMsg.REFUSED, Actions.name(refused.command()), refused.reason()));
  }

  /** Whether any window is visible. Minimised windows are not drawn. */
  private boolean isAnyWindowVisible() {
    return (stage.isShowing() && !stage.isIconified())
        || panels.registry().hasVisibleDetachedWindow();
  }

  /** Draws the latest state without waiting for the next frame. */
  public void drawNow() {
    frames.drawNow();
  }

  private void draw(ConsoleState shown, long now) {
    i18n.useTerminology(shown.run().engine(), shown.system());
    ensureNodeSelected(shown);
    Headline headline = healing.headline(shown);
    // Commands act on the present, also while the display is frozen.
    RecoveryPlan plan = RecoveryPlan.of(display.latest());
    panels.side().showPlan(plan);
    status.show(
        shown,
        headline,
        healing.isHealing() ? RecoveryPlan.NONE : plan,
        presentation.replayIndicator(),
        now);
    presentation.show(shown, headline, now);
    stageMenu.ownTalks().ifPresent(talks -> talks.show(headline.sentence(), now));
    commands.onDrawn();
    footer.show(display.latest());
    isSimulated.set(display.latest().run().simulated());
    overlays.tour().show(display.latest());
    panels.keepFreeNextToRing(overlays.tour().widthNeeded());
    display.lockReasonProperty().set(healing.isHealing() ? null : display.latest().lockReason());
    overlays.palette().showLock(display.latest().areFaultsLocked());
    rail.show(panels.pagesInUse(display.latest()));
    policies.ifPresent(PolicyController::recordActivePolicy);
    showDrillAndClass();
    panels.show(shown, now, frames.hasRecentEvent(now), frames.shouldSkipCostlyPanels());
    message.tick(now);
  }

  private void showDrillAndClass() {
    panels
        .drills()
        .ifPresent(drills -> {
          drills.show();
          body.setCover(drills.showCover());
        });
    classBanner.ifPresent(ClassBanner::show);
    if (quitQuestion != null && !isDrillRunning()) {
      quitQuestion.close();
    }
  }

  private boolean hidesCluster() {
    return panels.drills().filter(DrillUiCoordinator::hidesCluster).isPresent();
  }

  /** Selects the first node initially, so that the faceplate is not empty. */
  private void ensureNodeSelected(ConsoleState state) {
    if (display.selected() == null && !state.nodes().isEmpty()) {
      display.selectedProperty().set(state.nodes().getFirst().node());
    }
  }

  // The tour

  /** Starts the tour from its first step. */
  public void startTour() {
    commands.startTour();
  }

  /** Whether the tour was finished or skipped in this window. */
  public ObservableValue<Boolean> tourSeen() {
    return overlays.tourSeen();
  }

  /** Opens the panel that a tour step describes. */
  private void openForTour(Tour current) {
    switch (current.step()) {
      case DAMAGE, REPAIR, PAUSE, KILL, STEP, RESUME, ELECTED, REPLAY, VOTES, OVERLOAD ->
          open(ClusterPage.ID);
      case RESTART -> {
        presentation.returnToLive();
        open(ClusterPage.ID);
      }
      case POLICY_OFF, QUEUED, SWITCHED, SHED -> open(DegradationTab.TRAFFIC.id());
      case WELCOME, REPAIRED, DONE -> {}
    }
  }

  /** Undoes what a running tour has changed, before the window leaves its cluster. */
  public void abandonTour() {
    overlays.tour().abandon();
  }

  // Navigation

  @Override
  public void open(String id) {
    panels.registry().select(panels.registry().has(id) ? id : ClusterPage.ID);
    if (id.equals(Dock.ALARMS)) {
      // A panel that has just been opened enters the scene when its skins are created.
      root.applyCss();
      panels.dock().focusAlarmList();
    }
  }

  @Override
  public void openEvent(long sequence) {
    panels.dock().openEvent(sequence);
  }

  // Callbacks for components that are created before their targets

  private void run(ShellCommand command) {
    commands.run(command);
  }

  private boolean isFocusElsewhere() {
    return commands.isFocusElsewhere();
  }

  private boolean canReplay() {
    return presentation.canReplay();
  }
}
