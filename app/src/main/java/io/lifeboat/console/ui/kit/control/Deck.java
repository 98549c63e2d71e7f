package io.lifeboat.console.ui.kit.control;

import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;

/** Shows one of several contents. Only that one is in the scene, so the others cost nothing. */
public class Deck extends BorderPane implements Foldable {
  private final ObservableList<Entry> entries = FXCollections.observableArrayList();
  private final ReadOnlyStringWrapper selected = new ReadOnlyStringWrapper("");

  /**
   * One content.
   *
   * @param badge a short text such as a count; empty for none, and null if it never has one
   */
  public record Entry(
      String id,
      ObservableValue<String> name,
      Node content,
      ObjectProperty<@Nullable String> badge) {}

  /** Adds a content. The first one is selected. */
  public final void add(String id, ObservableValue<String> name, Node content) {
    setAlignment(content, Pos.TOP_CENTER); // a content that does not fit keeps its top
    entries.add(new Entry(id, name, content, new SimpleObjectProperty<>()));
    if (entries.size() == 1) {
      select(id);
    }
  }

  /** Removes a content. If it was selected, the first one is selected. */
  public final void remove(String id) {
    if (entries.removeIf(entry -> entry.id.equals(id)) && id.equals(selected())) {
      select(entries.getFirst().id);
    }
  }

  /** Selects a content. An unknown id is ignored, because it may come from another version. */
  public final void select(String id) {
    entry(id)
        .ifPresent(entry -> {
          setCenter(entry.content);
          selected.set(id);
        });
  }

  public final String selected() {
    return selected.get();
  }

  public final ReadOnlyStringProperty selectedProperty() {
    return selected.getReadOnlyProperty();
  }

  public final ObservableList<Entry> entries() {
    return entries;
  }

  @Override
  public final List<Part> parts() {
    return entries.stream()
        .map(entry -> new Part(entry.name.getValue(), entry.content, () -> select(entry.id)))
        .toList();
  }

  public final void setBadge(String id, String text) {
    entry(id).ifPresent(entry -> entry.badge.set(text));
  }

  public final Optional<Entry> entry(String id) {
    return entries.stream().filter(entry -> entry.id.equals(id)).findFirst();
  }

  /** A button that selects this content. Its id is "show-" followed by that of the content. */
  public final ToggleButton button(Entry entry) {
    ToggleButton button = Buttons.withText(new ToggleButton(), "show-" + entry.id, entry.name);
    button.setMnemonicParsing(false);
    Runnable mark = () -> button.setSelected(entry.id.equals(selected()));
    button.setOnAction(e -> {
      select(entry.id);
      mark.run();
    });
    selected.subscribe(mark);
    mark.run();
    return button;
  }

  /** A label that shows this content's badge, and is invisible without one. */
  public static Label badge(Entry entry) {
    Label badge = Labels.plain("deck-badge");
    badge.setMouseTransparent(true);
    badge.textProperty().bind(entry.badge);
    badge.visibleProperty().bind(entry.badge.map(text -> !text.isEmpty()).orElse(false));
    return badge;
  }
}
