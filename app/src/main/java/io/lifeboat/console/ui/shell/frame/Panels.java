package io.lifeboat.console.ui.shell.frame;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.control.Deck;
import io.lifeboat.console.ui.kit.control.Foldable;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.i18n.UiMsg;
import io.lifeboat.console.ui.kit.panel.Panel;
import io.lifeboat.console.ui.kit.search.PaletteEntry;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.shell.glossary.GlossaryView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Node;

/** Tracks which panels are selected or detached, and draws only the visible ones. */
public final class Panels {
  private final I18n i18n;
  private final Appearance appearance;
  private final Map<String, Deck> decks = new LinkedHashMap<>();
  private final Map<String, Slot> panels = new LinkedHashMap<>();
  private final Map<String, Place> places = new LinkedHashMap<>();
  private final Consumer<Deck> reveal;
  private Consumer<Node> onDetach = _ -> {};

  private record Place(String panel, Runnable open) {}

  private record Slot(Panel panel, Deck deck, DetachablePanel place) {}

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
  public void setOnDetach(Consumer<Node> listener) {
    onDetach = listener;
  }

  /** Moves a panel to a separate window, or back. */
  public void toggleDetached(String id) {
    slot(id).place.toggle();
  }

  public void add(Deck deck, Panel panel) {
    DetachablePanel place =
        new DetachablePanel(
            panel.view(), panel.name(), i18n, appearance, root -> onDetach.accept(root));
    panels.put(panel.id(), new Slot(panel, deck, place));
    deck.add(panel.id(), i18n.bind(panel.name()), place);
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

  /** Whether there is a panel or a place with this id. */
  public boolean has(String id) {
    return panels.containsKey(id) || places.containsKey(id);
  }

  /** Selects the panel, or brings its detached window to the front. */
  public void select(String id) {
    Slot slot = slot(enter(id));
    if (!slot.place.raise()) {
      reveal.accept(slot.deck);
      slot.deck.select(slot.panel.id());
    }
  }

  /** Draws the visible panels. */
  public void show(ConsoleState state, long nowNanos, Set<String> except) {
    for (Slot slot : panels.values()) {
      if (isOnScreen(slot.panel.id()) && !except.contains(slot.panel.id())) {
        slot.panel.painter().show(state, nowNanos);
      }
    }
  }

  /** Whether the panel is selected or in a separate window. */
  public boolean isOnScreen(String id) {
    return slot(id).place.isOnScreen();
  }

  /** Whether any panel has a separate window that is not minimised. */
  public boolean hasVisibleDetachedWindow() {
    return panels.values().stream().anyMatch(slot -> slot.place.hasVisibleWindow());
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
    chosen.forEach((name, id) -> {
      Deck deck = decks.get(name);
      if (deck != null) {
        deck.select(name.equals(WindowLayout.PAGES) ? enter(id) : id);
      }
    });
  }

  /** The descriptions of the visible panels. */
  public List<GlossaryView.PanelDescription> describe() {
    List<GlossaryView.PanelDescription> about = new ArrayList<>();
    for (Slot slot : panels.values()) {
      MessageKey help = slot.panel.help();
      if (help != null && slot.place.isOnScreen()) {
        about.add(new GlossaryView.PanelDescription(slot.panel.name(), help));
      }
    }
    return about;
  }

  public void restyle() {
    panels.values().forEach(slot -> slot.place.restyle());
  }

  public void attachAll() {
    panels.values().forEach(slot -> slot.place.attach());
  }

  /** Palette entries that show or detach each panel. */
  public List<PaletteEntry> paletteEntries() {
    List<PaletteEntry> entries = new ArrayList<>();
    for (Slot slot : panels.values()) {
      entries.add(PaletteEntry.of(i18n.text(slot.panel.name()), "", () -> select(slot.panel.id())));
    }
    for (Slot slot : panels.values()) {
      String name = i18n.text(UiMsg.CMD_DETACH, slot.panel.name());
      entries.add(PaletteEntry.of(name, "", slot.place::toggle));
    }
    return entries;
  }

  /** Creates all panels and draws this state, so that their buttons have labels. */
  public List<Foldable.Part> parts(ConsoleState state) {
    List<Foldable.Part> parts = new ArrayList<>();
    for (Slot slot : List.copyOf(panels.values())) {
      Node view = slot.place.content();
      slot.panel.painter().show(state, System.nanoTime());
      parts.add(
          new Foldable.Part(i18n.text(slot.panel.name()), view, () -> select(slot.panel.id())));
    }
    return parts;
  }

  private Slot slot(String id) {
    return Objects.requireNonNull(panels.get(id), id);
  }
}
