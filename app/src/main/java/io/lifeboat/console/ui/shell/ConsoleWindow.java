package io.lifeboat.console.ui.shell;

import io.lifeboat.cluster.model.Placement;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.http.HttpGateway;
import io.lifeboat.console.application.policy.PolicyController;
import io.lifeboat.console.application.scenario.comparison.ComparisonController;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.alarm.AlarmAction;
import io.lifeboat.console.application.state.headline.Headline;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.reducer.RecentFacts;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.Talk;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.application.training.instructor.ExerciseStatus;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.application.training.tour.Tour;
import io.lifeboat.console.ui.dock.alarms.AlarmBanner;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.action.Actions;
import io.lifeboat.console.ui.kit.action.Actions.Refusal;
import io.lifeboat.console.ui.kit.control.Confirmation;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.files.FilePicker;
import io.lifeboat.console.ui.kit.fx.Carets;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.keys.ShellCommand;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.StyleSheetReloader;
import io.lifeboat.console.ui.kit.theme.Themes;
import io.lifeboat.console.ui.pages.classroom.ClassBanner;
import io.lifeboat.console.ui.pages.classroom.ClassPage;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.recordings.RecordingsView;
import io.lifeboat.console.ui.shell.frame.FooterView;
import io.lifeboat.console.ui.shell.frame.MessageLine;
import io.lifeboat.console.ui.shell.frame.NavigationRail;
import io.lifeboat.console.ui.shell.frame.Page;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.shell.frame.Screens;
import io.lifeboat.console.ui.shell.frame.WindowLayout;
import io.lifeboat.console.ui.shell.frame.WorkspaceLayout;
import io.lifeboat.console.ui.shell.palette.FaultEntries;
import io.lifeboat.console.ui.shell.palette.PaletteEntries;
import io.lifeboat.console.ui.shell.replay.LiveReplay;
import io.lifeboat.console.ui.shell.replay.RecordingOrigin;
import io.lifeboat.console.ui.shell.replay.RecordingReplay;
import io.lifeboat.console.ui.shell.status.HealingController;
import io.lifeboat.console.ui.shell.status.StatusBand;
import io.lifeboat.console.ui.shell.tour.TourHost;
import io.lifeboat.console.ui.stage.Presentation;
import io.lifeboat.console.ui.stage.speaker.SpeakerWindow;
import io.lifeboat.console.ui.stage.speaker.StageLink;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignO;

/**
 * Assembles the window. {@link ConsolePanels} holds the panels, {@link CommandDispatcher} handles
 * keys and buttons, {@link FrameLoop} schedules drawing, and {@link WindowRoleController} handles
 * the differences between an operator, a trainee and an instructor.
 */
public final class ConsoleWindow {
  private final I18n i18n;
  private final WindowBody body;
  private final Appearance appearance;
  private final Display display;
  private final Actions actions;
  private final MessageLine message = new MessageLine();
  private final StatusBand status;
  private final FooterView footer;
  private final HealingController healing;
  private final Presentation presentation;
  private final ReplayCoordinator replay;
  private final ConsolePanels panels;
  private final SideTabs side;
  private final WorkspaceLayout workspace;
  private final WindowRoleController roleController;
  private final Overlays overlays;
  private final StageMenu stageMenu;
  private final CommandDispatcher commands;
  private final FrameLoop frames;
  private final StackPane root = new StackPane();
  private final Scene scene = new Scene(root);
  private @Nullable Runnable newCluster;
  private Stage stage = new Stage();

  public ConsoleWindow(
      Supplier<ConsoleState> states,
      CommandService commandService,
      Predicate<AlarmAction> alarms,
      I18n i18n,
      Appearance appearance,
      Display display,
      PolicyController policyController,
      FilePicker files,
      ComparisonController comparisons) {
    this.i18n = i18n;
    this.appearance = appearance;
    this.display = display;
    actions = new Actions(commandService, display::latest);
    actions.setOnRefused(this::onCommandRefused);
    footer = new FooterView(i18n);
    VBox foot = new VBox();
    replay =
        new ReplayCoordinator(
            scene, foot, display, i18n, appearance, this::showMessage, this::isFocusElsewhere);
    AlarmActions alarmActions =
        new AlarmActions(
            display,
            i18n,
            action -> replay.isShowingHistory() || alarms.test(action),
            this::openForAlarm,
            this::showMessage);
    AlarmBanner alarmBanner = new AlarmBanner(display, alarmActions, i18n);
    status = new StatusBand(actions, display, i18n, alarmBanner, () -> run(ShellCommand.HEAL_ALL));
    healing =
        new HealingController(
            display,
            actions,
            alarmActions::submit,
            this::canLockFaults,
            text -> showMessage(i18n.text(text)));
    Panels all = new Panels(i18n, appearance, deck -> workspaceLayout().reveal(deck));
    side = new SideTabs(all, display, actions, i18n, appearance, this::showMessage, healing);
    ClusterPage.Handlers handlers =
        new ClusterPage.Handlers(
            side::showForm,
            side::showLedger,
            () -> run(ShellCommand.REPLAY_SLOWLY),
            this::canReplay);
    panels =
        new ConsolePanels(
            all,
            display,
            actions,
            i18n,
            appearance,
            alarmActions,
            policyController,
            comparisons,
            files,
            side::openFaultForm,
            handlers);
    workspace = new WorkspaceLayout(panels.centre(), side.pane(), panels.dock());
    panels.centre().selectedProperty().subscribe(() -> alarmBanner.closeAdvice());
    NavigationRail rail = new NavigationRail(panels.centre(), i18n, this::run);
    body =
        new WindowBody(
            new WindowBody.Parts(rail, status, alarmBanner.advice(), workspace, foot, footer),
            all,
            display,
            appearance);
    presentation =
        new Presentation(scene, display, i18n, appearance, body, actions, this::showToSpeaker);
    roleController =
        new WindowRoleController(
            i18n, appearance, panels, side, status, display, body, this::showMessage);
    overlays =
        new Overlays(
            scene,
            body,
            i18n,
            message,
            panels.registry()::describe,
            paletteEntries(alarmActions)::entries,
            () -> all.parts(display.shown()),
            new TourHost(this::openForTour, presentation::isReplaying, actions::submitStep));
    stageMenu = new StageMenu(display, overlays, i18n, files);
    actions.setOnDataLoss(this::askBeforeDataLoss);
    panels.events().setOnGlossaryLookup(overlays.glossary()::open);
    List<Node> covers =
        Stream.concat(overlays.nodes().stream(), presentation.topLayers().stream()).toList();
    commands =
        new CommandDispatcher(
            new CommandDispatcher.Parts(
                scene,
                display,
                actions,
                i18n,
                appearance,
                workspace,
                panels,
                overlays,
                alarmActions,
                alarmBanner,
                healing,
                replay,
                presentation,
                stageMenu,
                new PictureSaver(root, body, covers, this::drawNow, files, i18n),
                roleController));
    frames =
        new FrameLoop(
            () -> roleController.hidesCluster() ? ConsoleReducer.initial().state() : states.get(),
            scene,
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

  private PaletteEntries paletteEntries(AlarmActions alarmActions) {
    FaultEntries faults =
        new FaultEntries(actions, display, i18n, side::openFaultForm, side::showLedger);
    return new PaletteEntries(
        actions,
        display,
        i18n,
        command -> commands.offers(command),
        this::run,
        command -> commands.injectByKey(command),
        healing,
        List.of(
            panels.registry()::paletteEntries,
            () -> roleController.role().canInjectFaults() ? faults.entries() : List.of(),
            panels::pageEntries,
            () -> stageMenu.entries(),
            this::clusterEntries,
            replay::entries,
            roleController::entries,
            alarmActions::entries));
  }

  private void addLayoutTools() {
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
    Themes.apply(scene, appearance.theme(), appearance.textScale());
    Carets.stopBlinkingWhenUnfocused(scene);
    appearance
        .themeProperty()
        .addListener(
            (o, was, is) -> {
              panels.ring().setPalette(is.palette());
              restyle();
            });
    appearance.textScaleProperty().addListener((o, was, is) -> restyle());
    StyleSheetReloader.onChange(this::restyle);
    i18n.languageProperty()
        .addListener(
            (o, was, is) -> {
              panels.ring().refresh();
              footer.show(display.shown());
              stage.setTitle(roleController.title());
            });
  }

  private void restyle() {
    Themes.apply(scene, appearance.theme(), appearance.textScale());
    panels.registry().restyle();
    panels.ring().refresh();
  }

  // The user of the window

  /**
   * Turns this window permanently into the player of a recording.
   *
   * @param controller plays the recording
   */
  public void setRecording(RecordingReplay controller, RecordingOrigin origin) {
    roleController.setRecording(origin);
    replay.setRecording(controller);
  }

  /** Adds the switch of the HTTP port to the Data page. */
  public void setHttp(HttpGateway gateway) {
    panels.setHttp(gateway);
  }

  /** Sets the source of slow-motion replays. */
  public void setRecentFacts(RecentFacts facts) {
    presentation.setRecentFacts(facts);
  }

  /** Lets the user rewind the live run while the display is frozen. */
  public void setLiveReplay(LiveReplay controller) {
    replay.setLiveReplay(controller);
  }

  /**
   * Adds the Drills panel.
   *
   * @param trainee whether this is a trainee's window, where the tasks replace the Faults tab
   */
  public void setDrills(DrillController drills, boolean trainee) {
    offerDrills(
        roleController.setDrills(drills, trainee ? WindowRole.TRAINEE : roleController.role()));
  }

  /** Makes this the trainee's window in an instructor-led exercise. */
  public void setInstructorLed(DrillController drills) {
    offerDrills(roleController.setInstructorLed(drills));
  }

  /** Makes this the window of an instructor. */
  public void setInstructor(InstructorController instructor, DrillController drills) {
    offerDrills(roleController.setInstructor(instructor, drills));
  }

  private void offerDrills(DrillUiCoordinator coordinator) {
    overlays.tour().setOnDrill(coordinator::startFirstDrill);
  }

  /**
   * Lets the user put another cluster into this window.
   *
   * @param demonstrate opens a separate cluster for a demonstration
   */
  public void enableClusterSwitching(
      Consumer<NewClusterSettings> start, Consumer<Demo> demonstrate) {
    newCluster = () -> askForNewCluster(start, false);
    panels.setProcessesOffer(
        DeploymentMsg.HOSTS_TURN_ON_MEANS, () -> askForNewCluster(start, true));
    footer.addNewClusterLink(newCluster);
    stageMenu.setOnDemonstrate(demonstrate);
  }

  private void askForNewCluster(Consumer<NewClusterSettings> start, boolean processes) {
    ConsoleState now = display.latest();
    NewClusterView form =
        new NewClusterView(
            i18n,
            new NewClusterSettings(
                now.run().engine(),
                now.members().voters().size(),
                processes
                    || (now.run().deployment().placement() != Placement.THREADS
                        && !now.run().engine().isExternal()),
                now.electionTimeoutMs()),
            start,
            overlays::close);
    overlays.showForm(form);
    form.focus();
  }

  private List<PaletteEntry> clusterEntries() {
    return newCluster == null
        ? List.of()
        : List.of(PaletteEntry.of(i18n.text(UiMsg.NEW_CLUSTER_OPEN), "", newCluster));
  }

  /**
   * Starts a demonstration.
   *
   * @param afterwards called when the user leaves the presentation mode, with the demonstration
   *     from where it was left; empty if there is nothing to resume
   * @param reopen opens a demonstration on a new cluster
   */
  public void startDemo(Demo demo, Consumer<Optional<Demo>> afterwards, Consumer<Demo> reopen) {
    presentation.startDemo(demo, DrillController.randomSeed(), reopen);
    Talk talk = presentation.talk().orElseThrow();
    stageMenu.setOnDemonstrate(reopen);
    display
        .presentingProperty()
        .addListener(
            (o, was, is) ->
                afterwards.accept(
                    Optional.of(talk).filter(Talk::isUnfinished).map(Talk::bookmark)));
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
    body.leaveScreenToSpeaker();
    startDemo(demo, afterwards, reopen);
    // The speaker's first picture of this stage must have its figures and its caption.
    drawNow();
    SpeakerWindow speaker = connect.apply(commands.stageLink());
    commands.setSpeaker(speaker);
    display.presentingProperty().addListener((o, was, is) -> speaker.close());
  }

  /** Lets the chooser offer a demonstration that was left before its end. */
  public void offerToResume(Demo interrupted) {
    stageMenu.setInterrupted(interrupted);
  }

  /** Asks what to show on the stage. */
  public void openStageChooser() {
    stageMenu.toggle();
  }

  /** Adds the page of recordings, which is created when it is first shown. */
  public void setRecordings(Supplier<RecordingsView> list) {
    roleController.setRecordings(list);
  }

  /** Adds the Class page, which is created when it is first shown, and the class's banner. */
  public void setClassroom(Supplier<ClassPage> page, ClassBanner banner) {
    roleController.setClassroom(page, banner);
    overlays.repeatOnCover(banner.text());
  }

  /** Asks a question that concerns the whole window. It is visible in a presentation too. */
  public void confirm(Text text, MessageKey verb, Runnable action) {
    Confirmation question = new Confirmation("window", i18n);
    body.setTop(question);
    question.ask(text, verb, action);
  }

  /** Adds the Incidents page. Both actions replace the cluster in the window. */
  public void setIncidents(Consumer<Drill> play, Consumer<Demo> demonstrate) {
    roleController.setIncidents(play, demonstrate);
  }

  public void openPage(Page page) {
    open(page.id());
  }

  /** Whether faults can be locked, which only instructors and presenters may do. */
  private boolean canLockFaults() {
    return roleController.role() == WindowRole.INSTRUCTOR || display.presentingProperty().get();
  }

  // On the screen

  /** Puts the window on the screen and starts drawing. */
  public void show(Stage on) {
    stage = on;
    Scene before = stage.getScene();
    if (before != null) {
      // A new scene takes its preferred size, which long texts make larger than the window.
      root.setPrefSize(before.getWidth(), before.getHeight());
    }
    stage.setScene(scene);
    stage.setTitle(roleController.title());
    stage.setMinWidth(1000);
    stage.setMinHeight(640);
    Screens.fit(stage);
    // Esc leaves the presentation mode, and with it the full screen.
    stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
    stage.setFullScreenExitHint("");
    // The user's role decides which page is open. It must not change after the first frame.
    roleController.show();
    stage.show();
    // A stage that is already showing lays out a new scene later. Until then the ring is not in it.
    root.applyCss();
    root.layout();
    panels.ring().requestFocus();
    frames.start();
  }

  /** Stops drawing, and closes the separate windows of panels. */
  public void stop() {
    frames.stop();
    panels.registry().attachAll();
  }

  public Scene scene() {
    return scene;
  }

  /** The user's layout of this window. */
  public WindowLayout layout() {
    return new WindowLayout(workspace, panels.registry(), side.moreActionsShown());
  }

  /** What the user has selected. */
  public WindowSelection selection() {
    Map<String, String> chosen = panels.registry().selectedPanels();
    // A user who comes back from a drill wants to see the cluster, not the list of drills.
    chosen.replaceAll(
        (group, id) -> DrillUiCoordinator.PANEL.equals(id) ? ConsolePanels.CLUSTER : id);
    return new WindowSelection(
        display.selected(),
        panels.events().openEventSequence(),
        chosen,
        display.faultDurationMsProperty().get(),
        display.absoluteTimeProperty().get());
  }

  /** Selects what the user had selected in an earlier window on this cluster. */
  public void select(WindowSelection selection) {
    display.selectedProperty().set(selection.node());
    display.faultDurationMsProperty().set(selection.faultDurationMs());
    display.absoluteTimeProperty().set(selection.absoluteTime());
    panels.registry().restoreSelection(selection.panels());
    Long event = selection.event();
    if (event != null) {
      // The explanation is written before the first frame has chosen the algorithm's terms.
      i18n.useTerminology(display.shown().run().engine());
      panels.events().open(event);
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

  /** Shows a line to the user. */
  public void showMessage(String text) {
    message.showMessage(text);
  }

  private void askBeforeDataLoss(ActionItem action) {
    // The command may come from the window of a detached panel.
    stage.requestFocus();
    DataLossOverlay.show(overlays, i18n, action, () -> actions.confirm(action.command()));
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
    i18n.useTerminology(shown.run().engine());
    ensureNodeSelected(shown);
    Headline headline = healing.headline(shown);
    status.show(shown, headline, presentation.replayIndicator(), now);
    presentation.show(shown, headline, now);
    // Commands act on the present, also while the display is frozen.
    footer.show(display.latest());
    overlays.tour().show(display.latest());
    overlays.palette().showLock(display.latest().areFaultsLocked());
    side.show(shown);
    roleController.show();
    panels.show(shown, now, frames.hasRecentEvent(now), frames.shouldSkipCostlyPanels());
    message.tick(now);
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
  public boolean hasSeenTour() {
    return overlays.hasSeenTour();
  }

  /** Opens the panel that a tour step describes. */
  private void openForTour(Tour current) {
    switch (current.step()) {
      case DAMAGE, KILL, ELECTED, REPLAY, VOTES, OVERLOAD -> open(ConsolePanels.CLUSTER);
      case RESTART -> {
        presentation.returnToLive();
        open(ConsolePanels.CLUSTER);
      }
      case REPAIR -> open("replicas");
      case POLICY_OFF, QUEUED, SHED -> open("traffic");
      case WELCOME, REPAIRED, DONE -> {}
    }
  }

  /** Undoes what a running tour has changed, before the window leaves its cluster. */
  public void abandonTour() {
    overlays.tour().abandon();
  }

  /** Opens a panel or a tab at the side, by its id. */
  private void open(String id) {
    panels.registry().select(panels.registry().has(id) ? id : ConsolePanels.CLUSTER);
  }

  private void openForAlarm(String id) {
    open(id);
    if (id.equals(AlarmActions.LIST)) {
      // A panel that has just been opened enters the scene when its skins are created.
      scene.getRoot().applyCss();
      panels.focusAlarmList();
    }
  }

  // Callbacks for components that are created before their targets

  private void run(ShellCommand command) {
    commands.run(command);
  }

  private void showToSpeaker(String text) {
    commands.showToSpeaker(text);
  }

  private boolean isFocusElsewhere() {
    return commands.isFocusElsewhere();
  }

  private boolean canReplay() {
    return presentation.canReplay();
  }

  private WorkspaceLayout workspaceLayout() {
    return workspace;
  }
}
