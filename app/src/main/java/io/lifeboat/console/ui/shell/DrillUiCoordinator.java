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
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.pages.drills.DrillFrame;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import io.lifeboat.console.ui.pages.drills.DrillPanel;
import io.lifeboat.console.ui.pages.drills.TerminalOnlyPage;
import io.lifeboat.console.ui.shell.frame.Panels;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/** Manages the Drills panel and, during a drill, the task tab and the debrief. */
final class DrillUiCoordinator {
  static final String PANEL = "drills";
  static final String TAB = "drill";

  private final DrillController drills;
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
      DrillController drills,
      Panels panels,
      Deck centre,
      I18n i18n,
      Appearance appearance,
      WindowRole role) {
    this.drills = drills;
    this.panels = panels;
    this.role = role;
    this.i18n = i18n;
    // The controller outlives the window, so an old panel must not receive the next drill's
    // updates.
    drills.setOnChange(() -> {});
    // The palette and the tour can start a drill before the panel has been opened.
    if (role == WindowRole.OPERATOR) {
      drills.refresh();
    }
    pane = new Lazy<>(() -> pane(drills, role, i18n, appearance));
    cover = new Lazy<>(() -> new TerminalOnlyPage(drills, i18n));
    panels.add(centre, PANEL, DrillMsg.PANEL, pane, (s, now) -> pane.get().show());
  }

  private static DrillPane pane(
      DrillController drills, WindowRole role, I18n i18n, Appearance appearance) {
    DrillPane made = new DrillPane(drills, i18n, appearance);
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
    DrillPanel tasks = new DrillPanel(drills, i18n);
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
        new DrillFrame(drills, i18n, open, () -> hidesCluster() || panels.isOnScreen(TAB), !led);
    frame = made;
    return made;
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
    if (role == WindowRole.OPERATOR
        || role == WindowRole.TRAINEE
        || role == WindowRole.INSTRUCTOR) {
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
                () -> drills.start(offer.drill(), DrillController.randomSeed())));
      }
    }
    if (role == WindowRole.TRAINEE && frame != null) {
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
            offer -> drills.start(offer.drill(), DrillController.randomSeed()),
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
    if (drills.debrief() != null && !debriefed) {
      debriefed = true;
      open(DrillPane.Page.DEBRIEF);
    }
  }
}
