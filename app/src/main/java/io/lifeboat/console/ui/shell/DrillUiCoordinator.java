package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.training.drill.DrillClock;
import io.lifeboat.console.application.training.drill.DrillController;
import io.lifeboat.console.application.training.drill.DrillStatus;
import io.lifeboat.console.application.training.drill.Workplace;
import io.lifeboat.console.application.training.oncall.OnCall;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.display.Display;
import io.lifeboat.console.ui.pages.drills.DrillFrame;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import io.lifeboat.console.ui.pages.drills.DrillPanel;
import io.lifeboat.console.ui.pages.drills.TerminalOnlyPage;
import io.lifeboat.console.ui.shell.frame.Panels;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/** Manages the Drills panel and, during a drill, the task tab and the debrief. */
final class DrillUiCoordinator {
  static final String PANEL = "drills";
  static final String TAB = "drill";

  private final DrillController desk;
  private final Panels panels;
  private final I18n i18n;
  private final WindowRole role;
  private final Lazy<DrillPane> pane;
  private final Lazy<TerminalOnlyPage> cover;
  private @Nullable DrillFrame frame;
  private @Nullable Runnable focusDiagnosis;
  private boolean shown;
  private boolean debriefed;

  /**
   * @param centre the deck of pages
   * @param role the user's role
   */
  DrillUiCoordinator(
      DrillController desk,
      Panels panels,
      Deck centre,
      I18n i18n,
      Appearance look,
      WindowRole role) {
    this.desk = desk;
    this.panels = panels;
    this.role = role;
    this.i18n = i18n;
    // The desk outlives the window, so an old panel must not receive the next drill's updates.
    desk.setOnChange(() -> {});
    // The palette and the tour can start a drill before the panel has been opened.
    if (role == WindowRole.OPERATOR) {
      desk.refresh();
    }
    pane = new Lazy<>(() -> pane(desk, role, i18n, look));
    cover = new Lazy<>(() -> new TerminalOnlyPage(desk, i18n));
    panels.add(centre, PANEL, DrillMsg.PANEL, pane, (s, now) -> pane.get().show());
  }

  private static DrillPane pane(DrillController desk, WindowRole role, I18n i18n, Appearance look) {
    DrillPane made = new DrillPane(desk, i18n, look);
    switch (role) {
      case LED -> made.setInstructorLed(InstructorMsg.WAITING);
      case INSTRUCTOR -> made.makeReadOnly();
      case OPERATOR, RECORDING, TRAINEE -> {}
    }
    return made;
  }

  /** Adds the trainee's tasks to the side, and returns the frame that belongs above every page. */
  Node addTasks(Deck side, Display display) {
    boolean led = role == WindowRole.LED;
    DrillPanel tasks = new DrillPanel(desk, i18n);
    if (led) {
      tasks.setPlaceholder(InstructorMsg.WAITING);
    }
    display.addPickListener(tasks::selectNode);
    panels.add(
        side,
        TAB,
        led ? InstructorMsg.EXERCISE : DrillMsg.MARK_DRILL,
        tasks,
        (s, now) -> tasks.show());
    side.select(TAB);
    Runnable open =
        () -> {
          panels.select(ConsolePanels.CLUSTER);
          panels.select(TAB);
        };
    focusDiagnosis =
        () -> {
          open.run();
          FxThread.later(tasks::focusDiagnosis);
        };
    DrillFrame made =
        new DrillFrame(desk, i18n, open, () -> hidesCluster() || panels.isOnScreen(TAB), !led);
    frame = made;
    return made;
  }

  /** Whether the window must show nothing of the cluster. */
  boolean hidesCluster() {
    DrillStatus view = frame == null ? null : desk.view();
    return view != null && view.workplace() == Workplace.TERMINAL_ONLY;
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
    if (role == WindowRole.OPERATOR
        || role == WindowRole.TRAINEE
        || role == WindowRole.INSTRUCTOR) {
      all.add(
          new PaletteEntry(
              i18n.text(OnCallMsg.TITLE),
              i18n.text(desk.isRunning() ? DrillMsg.START_RUNNING : OnCallMsg.MEANS),
              "",
              !desk.isRunning(),
              () -> OnCall.start(desk)));
      for (DrillController.ListEntry offer : desk.entries()) {
        all.add(
            new PaletteEntry(
                i18n.text(DrillMsg.START_NAMED, offer.drill().title().in(i18n.language())),
                desk.isRunning() ? i18n.text(DrillMsg.START_RUNNING) : "",
                "",
                !desk.isRunning(),
                () -> desk.start(offer.drill(), DrillController.randomSeed())));
      }
    }
    if (role == WindowRole.TRAINEE && frame != null) {
      all.add(
          PaletteEntry.of(
              i18n.text(DrillMsg.LEAVE), i18n.text(DrillMsg.LEAVE_MEANS), frame::askToLeave));
    }
    if (focusDiagnosis != null && desk.isRunning() && !hidesCluster()) {
      all.add(
          PaletteEntry.of(
              i18n.text(DrillMsg.DIAGNOSIS), i18n.text(DrillMsg.DIAGNOSIS_FOCUS), focusDiagnosis));
    }
    desk.pausableClock().map(this::pauseEntry).ifPresent(all::add);
    if (desk.canLead()) {
      all.add(
          PaletteEntry.of(
              i18n.text(InstructorMsg.LEAD),
              i18n.text(InstructorMsg.LEAD_MEANS),
              desk::startExercise));
    }
    return all;
  }

  private PaletteEntry pauseEntry(DrillClock clock) {
    return PaletteEntry.of(
        i18n.text(clock.isPaused() ? OnCallMsg.RESUME : OnCallMsg.PAUSE),
        i18n.text(clock.isPaused() ? OnCallMsg.RESUME_MEANS : OnCallMsg.PAUSE_MEANS),
        clock::togglePause);
  }

  /** Starts the first drill, or shows the catalogue if none has loaded yet. */
  void startFirstDrill() {
    desk.refresh();
    desk.entries().stream()
        .findFirst()
        .ifPresentOrElse(
            offer -> desk.start(offer.drill(), DrillController.randomSeed()),
            () -> open(DrillPane.Page.CATALOGUE));
  }

  /** Opens a page of the panel. */
  void open(DrillPane.Page page) {
    panels.select(PANEL);
    pane.get().openPage(page);
  }

  /** Opens the form with this draft of a drill. */
  void edit(String text) {
    open(DrillPane.Page.EDITOR);
    pane.get().editDraft(text);
  }

  /** Updates the frame, and opens the debrief once there is one. Called ten times a second. */
  void show() {
    if (!shown && role != WindowRole.OPERATOR) {
      shown = true;
      panels.select("cluster");
    }
    if (frame == null) {
      return;
    }
    frame.show();
    if (desk.debrief() != null && !debriefed) {
      debriefed = true;
      open(DrillPane.Page.DEBRIEF);
    }
  }
}
