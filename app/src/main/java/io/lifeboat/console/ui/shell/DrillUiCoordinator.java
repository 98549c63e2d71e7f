package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.IncidentMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillClock;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.play.Workplace;
import io.lifeboat.console.application.training.instructor.InstructorController;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.context.ViewContext;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.panel.Page;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.pages.classroom.ClassPage;
import io.lifeboat.console.ui.pages.cluster.ClusterPage;
import io.lifeboat.console.ui.pages.drills.DrillFrame;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import io.lifeboat.console.ui.pages.drills.DrillPanel;
import io.lifeboat.console.ui.pages.drills.InstructorPanel;
import io.lifeboat.console.ui.pages.drills.TerminalOnlyPage;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.side.SideTabs;
import io.lifeboat.console.ui.side.node.SelectedNodeBar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Manages the Drills panel and, during a drill, the task tab and the debrief. */
final class DrillUiCoordinator {
  static final String PAGE = "drills";

  private final DrillController drills;
  private final Panels panels;
  private final Display display;
  private final I18n i18n;
  private final WindowRole role;
  private final Lazy<DrillPane> pane;
  private final Lazy<TerminalOnlyPage> cover;
  private @Nullable DrillFrame frame;
  private @Nullable Runnable focusDiagnosis;
  private boolean shown;
  private boolean debriefed;

  /** Adds the tab of a trainee or an instructor to the side. */
  DrillUiCoordinator(
      ViewContext context, WindowRole role, DrillController drills, Panels panels, Deck side) {
    this.drills = drills;
    this.panels = panels;
    this.role = role;
    i18n = context.i18n();
    display = context.display();
    // The controller outlives the window, so an old panel must not receive the next drill's
    // updates.
    drills.setOnChange(() -> {});
    pane = new Lazy<>(() -> createPane(context));
    cover = new Lazy<>(() -> new TerminalOnlyPage(drills, context.i18n()));
    if (role instanceof WindowRole.Instructor instructor) {
      addInstructorTab(side, instructor.exercise());
    } else if (role.isTrainee()) {
      addTasks(side, context);
    } else {
      // The palette and the tour can start a drill before the page has been opened.
      drills.refresh();
    }
  }

  private DrillPane createPane(ViewContext context) {
    DrillPane pane = new DrillPane(drills, context.i18n(), context.appearance());
    if (panels.has(ClassPage.ID)) {
      pane.catalogue().setOnOpenClass(() -> context.navigator().open(ClassPage.ID));
    }
    WindowRole.OtherClusters others = role.otherClusters();
    if (others != null) {
      pane.catalogue().setOnDemonstrate(others.demonstrate());
    }
    if (role instanceof WindowRole.TeamMember) {
      pane.setInstructorLed(InstructorMsg.WAITING);
    } else if (role instanceof WindowRole.Instructor) {
      pane.makeReadOnly();
    }
    return pane;
  }

  Page page() {
    Panel panel = Panel.of(PAGE, DrillMsg.PANEL, pane, (view, _) -> view.show());
    Page page = new Page(panel.withHelp(GlossaryMsg.ABOUT_DRILLS), MaterialDesignS.SCHOOL_OUTLINE);
    if (role instanceof WindowRole.TeamMember) {
      return page;
    }

    return page.withShortcut(IncidentMsg.PAGE, this::showIncidents)
        .withShortcut(DrillMsg.PAGE_EDITOR, () -> open(DrillPane.Page.EDITOR));
  }

  private void showIncidents() {
    pane.get().openPage(DrillPane.Page.CATALOGUE);
    pane.get().catalogue().showIncidents();
  }

  /** A trainee's frame, which belongs above every page. */
  Optional<Node> frame() {
    return Optional.ofNullable(frame);
  }

  private void addInstructorTab(Deck side, InstructorController exercise) {
    InstructorPanel view =
        new InstructorPanel(
            exercise, drills, i18n, () -> open(DrillPane.Page.CATALOGUE), this::edit);
    Panel panel = Panel.of("instructor", InstructorMsg.TAB, () -> view, (_, _) -> view.show());
    panels.add(side, panel);
    side.select(panel.id());
  }

  private void addTasks(Deck side, ViewContext context) {
    boolean isLed = role instanceof WindowRole.TeamMember;
    DrillPanel tasks = new DrillPanel(drills, i18n);
    if (isLed) {
      tasks.setPlaceholder(InstructorMsg.WAITING);
    }
    display.addPickListener(tasks::selectNode);
    SelectedNodeBar node =
        new SelectedNodeBar(
            context, _ -> context.navigator().showMessage(i18n.text(DrillMsg.FAULTS_NOT_YOURS)));
    tasks.setNodeActions(node);
    MessageKey name = isLed ? InstructorMsg.EXERCISE : DrillMsg.MARK_DRILL;
    panels.add(
        side,
        Panel.of(
            SideTabs.DRILL,
            name,
            () -> tasks,
            (_, state) -> {
              node.show(state);
              tasks.show();
            }));
    side.select(SideTabs.DRILL);
    Runnable open =
        () -> {
          panels.select(ClusterPage.ID);
          panels.select(SideTabs.DRILL);
        };
    focusDiagnosis =
        () -> {
          open.run();
          FxThread.later(tasks::focusDiagnosis);
        };
    frame = new DrillFrame(drills, i18n, open, !isLed);
  }

  /** Whether the window must show nothing of the cluster. */
  boolean hidesCluster() {
    DrillStatus status = frame == null ? null : drills.status();
    return status != null && status.workplace() == Workplace.TERMINAL_ONLY;
  }

  /** The page that replaces all others while the cluster is hidden; null at other times. */
  @Nullable Node showCover() {
    if (!hidesCluster()) {
      return null;
    }
    cover.get().show();
    return cover.get();
  }

  /** The palette entries that start drills. */
  List<PaletteEntry> entries() {
    List<PaletteEntry> all = new ArrayList<>();
    if (!(role instanceof WindowRole.TeamMember)) {
      all.add(
          new PaletteEntry(
              i18n.text(OnCallMsg.TITLE),
              i18n.text(drills.isRunning() ? DrillMsg.START_RUNNING : OnCallMsg.MEANS),
              "",
              !drills.isRunning(),
              () -> OnCall.start(drills)));
      for (DrillController.ListEntry offer : drills.entries()) {
        all.add(
            new PaletteEntry(
                i18n.text(DrillMsg.START_NAMED, offer.drill().title().in(i18n.language())),
                drills.isRunning() ? i18n.text(DrillMsg.START_RUNNING) : "",
                "",
                !drills.isRunning(),
                () -> start(offer.drill())));
      }
    }
    if (role instanceof WindowRole.Trainee && frame != null) {
      all.add(
          PaletteEntry.of(
              i18n.text(DrillMsg.LEAVE), i18n.text(DrillMsg.LEAVE_MEANS), frame::askToLeave));
    }
    if (focusDiagnosis != null && drills.isRunning() && !hidesCluster()) {
      all.add(
          PaletteEntry.of(
              i18n.text(DrillMsg.DIAGNOSIS), i18n.text(DrillMsg.DIAGNOSIS_FOCUS), focusDiagnosis));
    }
    drills.pausableClock().map(this::pauseEntry).ifPresent(all::add);
    if (drills.canLead()) {
      all.add(
          PaletteEntry.of(
              i18n.text(InstructorMsg.LEAD),
              i18n.text(InstructorMsg.LEAD_MEANS),
              drills::startExercise));
    }
    return all;
  }

  /** The catalogue says why a drill cannot start. */
  private void start(Drill drill) {
    open(DrillPane.Page.CATALOGUE);
    drills.start(drill);
  }

  private PaletteEntry pauseEntry(DrillClock clock) {
    return PaletteEntry.of(
        i18n.text(clock.isPaused() ? OnCallMsg.RESUME : OnCallMsg.PAUSE),
        i18n.text(clock.isPaused() ? OnCallMsg.RESUME_MEANS : OnCallMsg.PAUSE_MEANS),
        clock::togglePause);
  }

  /** Starts the first drill, or shows the catalogue if none has loaded yet. */
  void startFirstDrill() {
    drills.refresh();
    drills.entries().stream()
        .findFirst()
        .ifPresentOrElse(
            offer -> drills.start(offer.drill()), () -> open(DrillPane.Page.CATALOGUE));
  }

  /** Opens a page of the panel. */
  private void open(DrillPane.Page page) {
    panels.select(PAGE);
    pane.get().openPage(page);
  }

  /** Opens the form with this draft of a drill. */
  private void edit(String text) {
    open(DrillPane.Page.EDITOR);
    pane.get().editDraft(text);
  }

  /** Updates the frame, and opens the debrief once there is one. Called ten times a second. */
  void show() {
    if (!shown && !(role instanceof WindowRole.Operator)) {
      shown = true;
      panels.select(ClusterPage.ID);
    }
    if (frame == null) {
      return;
    }
    if (drills.debrief() != null && !debriefed) {
      debriefed = true;
      open(DrillPane.Page.DEBRIEF);
    }
    frame.show();
  }
}
