package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.drill.DrillDesk;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.InstructorMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.control.Lazy;
import io.lifeboat.console.ui.control.TabGroup;
import io.lifeboat.console.ui.drill.DrillPane;
import io.lifeboat.console.ui.drill.DrillPanel;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.theme.Look;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages the Drills panel and, during a drill, the task tab and the debrief. */
final class DrillPlace {
  static final String PANEL = "drills";
  private static final String TAB = "tab-drill";

  private final DrillDesk desk;
  private final Panels panels;
  private final SidePanel side;
  private final I18n i18n;
  private final WindowRole role;
  private final Lazy<DrillPane> pane;
  private final @Nullable DrillPanel tasks;
  private boolean shown;
  private boolean debriefed;

  /**
   * @param centre the tab group of the panel
   * @param role the user's role
   * @param instead the tab that the tasks replace in a trainee's window
   */
  DrillPlace(
      DrillDesk desk,
      Panels panels,
      TabGroup centre,
      SidePanel side,
      I18n i18n,
      Look look,
      WindowRole role,
      String instead) {
    this.desk = desk;
    this.panels = panels;
    this.side = side;
    this.role = role;
    this.i18n = i18n;
    // The desk outlives the window, so an old panel must not receive the next drill's updates.
    desk.setOnChange(() -> {});
    // The palette and the tour can start a drill before the panel has been opened.
    if (role == WindowRole.OPERATOR) {
      desk.refresh();
    }
    pane = new Lazy<>(() -> pane(desk, role, i18n, look));
    panels.add(centre, PANEL, DrillMsg.PANEL, pane, (s, now) -> pane.get().show());
    tasks = role == WindowRole.TRAINEE || role == WindowRole.LED ? tasks(role, i18n) : null;
    if (tasks != null) {
      MessageKey name = role == WindowRole.LED ? InstructorMsg.EXERCISE : DrillMsg.MARK_DRILL;
      side.replace(instead, TAB, name, tasks);
    }
  }

  private static DrillPane pane(DrillDesk desk, WindowRole role, I18n i18n, Look look) {
    DrillPane made = new DrillPane(desk, i18n, look);
    switch (role) {
      case TRAINEE -> made.setLeavable();
      case LED -> made.setLed(InstructorMsg.WAITING);
      case INSTRUCTOR -> made.setWatching();
      case OPERATOR, RECORDING -> {}
    }
    return made;
  }

  private DrillPanel tasks(WindowRole role, I18n i18n) {
    DrillPanel made = new DrillPanel(desk, i18n);
    if (role == WindowRole.LED) {
      made.setWaiting(InstructorMsg.WAITING);
    }
    return made;
  }

  /** The palette entries that start drills. */
  List<PaletteEntry> entries() {
    List<PaletteEntry> all = new ArrayList<>();
    if (role == WindowRole.OPERATOR
        || role == WindowRole.TRAINEE
        || role == WindowRole.INSTRUCTOR) {
      all.add(
          new PaletteEntry(
              i18n.text(DrillMsg.BLIND),
              i18n.text(DrillMsg.BLIND_MEANS),
              "",
              true,
              () -> desk.startBlind(DrillDesk.anySeed())));
      for (DrillDesk.Offer offer : desk.offers()) {
        all.add(
            new PaletteEntry(
                i18n.text(DrillMsg.START_NAMED, offer.drill().title().in(i18n.language())),
                "",
                "",
                true,
                () -> desk.start(offer.drill(), DrillDesk.anySeed())));
      }
    }
    if (desk.canLead()) {
      all.add(
          new PaletteEntry(
              i18n.text(InstructorMsg.LEAD),
              i18n.text(InstructorMsg.LEAD_MEANS),
              "",
              true,
              desk::lead));
    }
    return all;
  }

  /** Starts the first drill, or shows the catalogue if none has loaded yet. */
  void startFirst() {
    desk.refresh();
    desk.offers().stream()
        .findFirst()
        .ifPresentOrElse(
            offer -> desk.start(offer.drill(), DrillDesk.anySeed()),
            () -> open(DrillPane.Page.CATALOGUE));
  }

  /** Opens a page of the panel. */
  void open(DrillPane.Page page) {
    panels.select(PANEL);
    pane.get().openPage(page);
  }

  /** Opens the editor with this text. */
  void edit(String text) {
    open(DrillPane.Page.EDITOR);
    pane.get().editor().edit(text);
  }

  /** Updates the tasks, and the debrief once there is one. Called ten times a second. */
  void show() {
    if (!shown && role != WindowRole.OPERATOR) {
      shown = true;
      panels.select("cluster");
    }
    if (tasks == null) {
      return;
    }
    if (side.isChosen(TAB)) {
      tasks.show();
    }
    if (desk.debrief() != null && !debriefed) {
      debriefed = true;
      open(DrillPane.Page.DEBRIEF);
    }
  }
}
