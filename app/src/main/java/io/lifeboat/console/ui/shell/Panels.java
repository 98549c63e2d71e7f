package io.lifeboat.console.ui.shell;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.control.Lazy;
import io.lifeboat.console.ui.control.TabGroup;
import io.lifeboat.console.ui.glossary.GlossaryView;
import io.lifeboat.console.ui.i18n.I18n;
import io.lifeboat.console.ui.i18n.UiMsg;
import io.lifeboat.console.ui.theme.Look;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignO;

/** Tracks which panels are selected or detached, and draws only the visible ones. */
final class Panels {
  private final I18n i18n;
  private final Look look;
  private final Map<String, TabGroup> tabGroups = new LinkedHashMap<>();
  private final Map<String, Panel> panels = new LinkedHashMap<>();
  private final Consumer<TabGroup> reveal;

  /** Draws a state; called ten times a second at most, with the time of the frame. */
  @FunctionalInterface
  interface Painter {
    void show(ConsoleState state, long nowNanos);
  }

  private record Panel(
      String id, MessageKey name, TabGroup tabGroup, Detachable place, Painter painter) {}

  /**
   * Creates a registry without tab groups.
   *
   * @param reveal shows a hidden tab group
   */
  Panels(I18n i18n, Look look, Consumer<TabGroup> reveal) {
    this.i18n = i18n;
    this.look = look;
    this.reveal = reveal;
  }

  /** Creates a tab group whose selection is saved under this name. */
  TabGroup tabGroup(String name) {
    TabGroup tabGroup = new TabGroup(name);
    Button detach = new Button();
    detach.setId("detach-" + name);
    detach.getStyleClass().addAll("flat", "small", "icon-toggle");
    detach.setGraphic(new FontIcon(MaterialDesignO.OPEN_IN_NEW));
    detach.accessibleTextProperty().bind(i18n.bind(UiMsg.DETACH));
    Tooltip tooltip = new Tooltip();
    tooltip.textProperty().bind(i18n.bind(UiMsg.DETACH));
    detach.setTooltip(tooltip);
    detach.setOnAction(e -> panel(tabGroup.selected()).place().toggle());
    tabGroup.addTool(detach);
    tabGroups.put(name, tabGroup);
    return tabGroup;
  }

  /** Puts a view into a tab group. */
  void add(TabGroup tabGroup, String id, MessageKey name, Node view, Painter painter) {
    add(tabGroup, id, name, new Lazy<>(() -> view), painter);
  }

  /** Adds a view that is created when first selected. */
  void add(
      TabGroup tabGroup, String id, MessageKey name, Lazy<? extends Node> view, Painter painter) {
    Detachable place = new Detachable(view, name, i18n, look);
    panels.put(id, new Panel(id, name, tabGroup, place, painter));
    tabGroup.add(id, i18n.bind(name), place);
  }

  /** Removes a panel that does not apply to this window. */
  void remove(String id) {
    Panel panel = panels.remove(id);
    if (panel != null) {
      panel.tabGroup().remove(id);
    }
  }

  /** Whether there is a panel with this id. */
  boolean has(String id) {
    return panels.containsKey(id);
  }

  /** Selects the panel, or brings its detached window to the front. */
  void select(String id) {
    Panel panel = panel(id);
    if (!panel.place().raise()) {
      reveal.accept(panel.tabGroup());
      panel.tabGroup().select(id);
    }
  }

  /** Draws the visible panels. */
  void show(ConsoleState state, long nowNanos, Set<String> except) {
    for (Panel panel : panels.values()) {
      if (isOnScreen(panel.id()) && !except.contains(panel.id())) {
        panel.painter().show(state, nowNanos);
      }
    }
  }

  /** Whether the panel is selected or in a separate window. */
  boolean isOnScreen(String id) {
    return panel(id).place().isOnScreen();
  }

  /** Whether any panel has a separate window that is not minimised. */
  boolean hasSeenWindow() {
    return panels.values().stream().anyMatch(panel -> panel.place().isSeenApart());
  }

  /** The selected panel of each tab group. */
  Map<String, String> chosen() {
    Map<String, String> chosen = new LinkedHashMap<>();
    tabGroups.forEach((name, tabGroup) -> chosen.put(name, tabGroup.selected()));
    return chosen;
  }

  /** The names of a tab group's contents by their ids, in their order. */
  Map<String, String> names(TabGroup tabGroup) {
    Map<String, String> names = new LinkedHashMap<>();
    tabGroup.ids().forEach(id -> names.put(id, i18n.text(panel(id).name())));
    return names;
  }

  /** Restores a saved selection and ignores unknown names. */
  void choose(Map<String, String> chosen) {
    chosen.forEach(
        (name, id) -> {
          TabGroup tabGroup = tabGroups.get(name);
          if (tabGroup != null) {
            tabGroup.select(id);
          }
        });
  }

  /** The descriptions of the visible panels. */
  List<GlossaryView.About> about() {
    List<GlossaryView.About> about = new ArrayList<>();
    for (Panel panel : panels.values()) {
      if (isOnScreen(panel.id())) {
        about(panel.id()).ifPresent(text -> about.add(new GlossaryView.About(panel.name(), text)));
      }
    }
    return about;
  }

  private static Optional<GlossaryMsg> about(String id) {
    return Optional.ofNullable(
        switch (id) {
          case "cluster" -> GlossaryMsg.ABOUT_CLUSTER;
          case "hosts" -> GlossaryMsg.ABOUT_HOSTS;
          case "security" -> GlossaryMsg.ABOUT_SECURITY;
          case "logs" -> GlossaryMsg.ABOUT_LOGS;
          case "links" -> GlossaryMsg.ABOUT_LINKS;
          case "detection" -> GlossaryMsg.ABOUT_DETECTION;
          case "degradation" -> GlossaryMsg.ABOUT_DEGRADATION;
          case "policies" -> GlossaryMsg.ABOUT_POLICIES;
          case "comparison" -> GlossaryMsg.ABOUT_COMPARISON;
          case "trends" -> GlossaryMsg.ABOUT_TRENDS;
          case "timeline" -> GlossaryMsg.ABOUT_TIMELINE;
          case "occurrences" -> GlossaryMsg.ABOUT_OCCURRENCES;
          case "failovers" -> GlossaryMsg.ABOUT_FAILOVERS;
          case "alarms" -> GlossaryMsg.ABOUT_ALARMS;
          case "safety" -> GlossaryMsg.ABOUT_SAFETY;
          case "drills" -> GlossaryMsg.ABOUT_DRILLS;
          default -> null;
        });
  }

  void restyle() {
    panels.values().forEach(panel -> panel.place().restyle());
  }

  void attachAll() {
    panels.values().forEach(panel -> panel.place().attach());
  }

  /** Palette entries that show or detach each panel. */
  List<PaletteEntry> entries() {
    List<PaletteEntry> entries = new ArrayList<>();
    for (Panel panel : panels.values()) {
      if (panel.tabGroup().ids().size() > 1) {
        entries.add(entry(UiMsg.CMD_SHOW, panel, () -> select(panel.id())));
      }
    }
    for (Panel panel : panels.values()) {
      entries.add(entry(UiMsg.CMD_DETACH, panel, panel.place()::toggle));
    }
    return entries;
  }

  private PaletteEntry entry(MessageKey name, Panel panel, Runnable run) {
    return new PaletteEntry(i18n.text(name, panel.name()), "", "", true, run);
  }

  private Panel panel(String id) {
    return Objects.requireNonNull(panels.get(id), id);
  }
}
