package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.GlossaryMsg;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.control.Lazy;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.shell.glossary.GlossaryView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.Scene;

/** Tracks which panels are selected or detached, and draws only the visible ones. */
public final class Panels {
  private final I18n i18n;
  private final Appearance appearance;
  private final Map<String, Deck> decks = new LinkedHashMap<>();
  private final Map<String, Panel> panels = new LinkedHashMap<>();
  private final Map<String, Place> places = new LinkedHashMap<>();
  private final Consumer<Deck> reveal;
  private Consumer<Scene> onDetach = scene -> {};

  /** Draws a state; called ten times a second at most, with the time of the frame. */
  @FunctionalInterface
  public interface Painter {
    void show(ConsoleState state, long nowNanos);
  }

  private record Place(String panel, Runnable open) {}

  private record Panel(
      String id, MessageKey name, Deck deck, DetachablePanel place, Painter painter) {}

  /**
   * Creates a registry without decks.
   *
   * @param reveal shows a hidden deck
   */
  public Panels(I18n i18n, Appearance appearance, Consumer<Deck> reveal) {
    this.i18n = i18n;
    this.appearance = appearance;
    this.reveal = reveal;
  }

  /** Registers a deck whose selection is saved under this name. */
  public <T extends Deck> T registerDeck(String name, T deck) {
    decks.put(name, deck);
    return deck;
  }

  /** Sets what is done with the scene of each panel that gets a separate window. */
  public void setOnDetach(Consumer<Scene> listener) {
    onDetach = listener;
  }

  /** Moves a panel to a separate window, or back. */
  public void toggleDetached(String id) {
    panel(id).place().toggle();
  }

  /** Puts a view into a deck. */
  public void add(Deck deck, String id, MessageKey name, Node view, Painter painter) {
    add(deck, id, name, new Lazy<>(() -> view), painter);
  }

  /** Adds a view that is created when first selected. */
  public void add(
      Deck deck, String id, MessageKey name, Lazy<? extends Node> view, Painter painter) {
    DetachablePanel place =
        new DetachablePanel(view, name, i18n, appearance, scene -> onDetach.accept(scene));
    panels.put(id, new Panel(id, name, deck, place, painter));
    deck.add(id, i18n.bind(name), place);
  }

  /** Names a place inside a panel, such as a tab, so that it can be selected like a panel. */
  public void addPlace(String name, String panel, Runnable open) {
    places.put(name, new Place(panel, open));
  }

  /** Opens the place with this name, if there is one, and returns the id of the panel. */
  private String enter(String name) {
    Place place = places.get(name);
    if (place == null) {
      return name;
    }
    place.open().run();
    return place.panel();
  }

  /** Removes a panel or a place that does not apply to this window. */
  public void remove(String id) {
    places.remove(id);
    Panel panel = panels.remove(id);
    if (panel != null) {
      panel.deck().remove(id);
    }
  }

  /** Whether there is a panel or a place with this id. */
  public boolean has(String id) {
    return panels.containsKey(id) || places.containsKey(id);
  }

  /** Selects the panel, or brings its detached window to the front. */
  public void select(String id) {
    Panel panel = panel(enter(id));
    if (!panel.place().raise()) {
      reveal.accept(panel.deck());
      panel.deck().select(panel.id());
    }
  }

  /** Draws the visible panels. */
  public void show(ConsoleState state, long nowNanos, Set<String> except) {
    for (Panel panel : panels.values()) {
      if (isOnScreen(panel.id()) && !except.contains(panel.id())) {
        panel.painter().show(state, nowNanos);
      }
    }
  }

  /** Whether the panel is selected or in a separate window. */
  public boolean isOnScreen(String id) {
    return panel(id).place().isOnScreen();
  }

  /** Whether any panel has a separate window that is not minimised. */
  public boolean hasVisibleDetachedWindow() {
    return panels.values().stream().anyMatch(panel -> panel.place().hasVisibleWindow());
  }

  /** The selected panel of each deck. */
  public Map<String, String> selectedPanels() {
    Map<String, String> chosen = new LinkedHashMap<>();
    decks.forEach((name, deck) -> chosen.put(name, deck.selected()));
    return chosen;
  }

  /** The names of a deck's contents by their ids, in their order. */
  Map<String, String> names(String deck) {
    Map<String, String> names = new LinkedHashMap<>();
    Objects.requireNonNull(decks.get(deck))
        .entries()
        .forEach(entry -> names.put(entry.id(), entry.name().getValue()));
    return names;
  }

  /** Restores a saved selection and ignores unknown names. */
  public void restoreSelection(Map<String, String> chosen) {
    chosen.forEach(
        (name, id) -> {
          Deck deck = decks.get(name);
          if (deck != null) {
            deck.select(name.equals(WindowLayout.PAGES) ? enter(id) : idIn(deck, id));
          }
        });
  }

  /** A place stands for its panel in that panel's deck. */
  private String idIn(Deck deck, String name) {
    Place place = places.get(name);
    Panel panel = place == null ? null : panels.get(place.panel());
    return panel != null && panel.deck().equals(deck) ? panel.id() : name;
  }

  /** The descriptions of the visible panels. */
  public List<GlossaryView.PanelDescription> describe() {
    List<GlossaryView.PanelDescription> about = new ArrayList<>();
    for (Panel panel : panels.values()) {
      if (isOnScreen(panel.id())) {
        describe(panel.id())
            .ifPresent(text -> about.add(new GlossaryView.PanelDescription(panel.name(), text)));
      }
    }
    return about;
  }

  private static Optional<GlossaryMsg> describe(String id) {
    return Optional.ofNullable(
        switch (id) {
          case "cluster" -> GlossaryMsg.ABOUT_CLUSTER;
          case "hosts" -> GlossaryMsg.ABOUT_HOSTS;
          case "security" -> GlossaryMsg.ABOUT_SECURITY;
          case "data" -> GlossaryMsg.ABOUT_DATA;
          case "links" -> GlossaryMsg.ABOUT_LINKS;
          case "degradation" -> GlossaryMsg.ABOUT_DEGRADATION;
          case "comparison" -> GlossaryMsg.ABOUT_COMPARISON;
          case "clients" -> GlossaryMsg.ABOUT_CLIENTS;
          case "timeline" -> GlossaryMsg.ABOUT_TIMELINE;
          case "occurrences" -> GlossaryMsg.ABOUT_OCCURRENCES;
          case "failovers" -> GlossaryMsg.ABOUT_FAILOVERS;
          case "alarms" -> GlossaryMsg.ABOUT_ALARMS;
          case "safety" -> GlossaryMsg.ABOUT_SAFETY;
          case "incidents" -> GlossaryMsg.ABOUT_INCIDENTS;
          case "class" -> GlossaryMsg.ABOUT_CLASS;
          case "drills" -> GlossaryMsg.ABOUT_DRILLS;
          default -> null;
        });
  }

  public void restyle() {
    panels.values().forEach(panel -> panel.place().restyle());
  }

  public void attachAll() {
    panels.values().forEach(panel -> panel.place().attach());
  }

  /** Palette entries that show or detach each panel. */
  public List<PaletteEntry> paletteEntries() {
    List<PaletteEntry> entries = new ArrayList<>();
    for (Panel panel : panels.values()) {
      entries.add(PaletteEntry.of(i18n.text(panel.name()), "", () -> select(panel.id())));
    }
    for (Panel panel : panels.values()) {
      String name = i18n.text(UiMsg.CMD_DETACH, panel.name());
      entries.add(PaletteEntry.of(name, "", panel.place()::toggle));
    }
    return entries;
  }

  /** Creates all panels and draws this state, so that their buttons have labels. */
  public List<Foldable.Part> parts(ConsoleState state) {
    List<Foldable.Part> parts = new ArrayList<>();
    for (Panel panel : List.copyOf(panels.values())) {
      Node view = panel.place().content();
      panel.painter().show(state, System.nanoTime());
      parts.add(new Foldable.Part(i18n.text(panel.name()), view, () -> select(panel.id())));
    }
    return parts;
  }

  private Panel panel(String id) {
    return Objects.requireNonNull(panels.get(id), id);
  }
}
