package io.lifeboat.console.ui.control;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/**
 * A group of tabs. Only the selected tab's content is in the scene, so the others cost nothing. A
 * single tab has no header.
 */
public final class TabGroup extends BorderPane {
  private static final PseudoClass NARROW = PseudoClass.getPseudoClass("narrow");

  /** Below this width, tabs stand closer, so that all those of the centre fit into one row. */
  private static final double NARROW_WIDTH = 760;

  private final HBox header = new HBox();
  private final HBox tools = new HBox();

  /** Wraps in a narrow window, so that no tab is out of reach. */
  private final FlowPane tabs = new FlowPane(2, 2);

  private final ToggleGroup group = new ToggleGroup();
  private final Map<String, Node> contents = new LinkedHashMap<>();
  private final Map<String, ToggleButton> buttons = new LinkedHashMap<>();
  private final ToggleButton more = new ToggleButton();
  private Set<String> aside = Set.of();
  private boolean headerShown = true;
  private final ReadOnlyStringWrapper selected = new ReadOnlyStringWrapper(this, "selected", "");

  /**
   * Creates an empty tab group.
   *
   * @param id a stable id; the control's id is "deck-" followed by this
   */
  public TabGroup(String id) {
    setId("deck-" + id);
    getStyleClass().add("deck");
    header.getStyleClass().add("deck-header");
    tools.getStyleClass().add("deck-tools");
    HBox.setHgrow(tabs, Priority.ALWAYS);
    tabs.setAlignment(Pos.CENTER_LEFT);
    // With the default of 400 pixels, the header reserves a second row that it does not use.
    tabs.setPrefWrapLength(1_000);
    tools.setMinWidth(Region.USE_PREF_SIZE);
    header.getChildren().addAll(tabs, tools);
    more.setId("more-" + id);
    more.getStyleClass().addAll("small", "deck-button", "more-button");
    more.setMinWidth(Region.USE_PREF_SIZE);
    more.selectedProperty().addListener((o, was, is) -> arrangeHeader());
    arrangeHeader();
    header.setMinWidth(0);
    widthProperty()
        .subscribe(width -> pseudoClassStateChanged(NARROW, width.doubleValue() < NARROW_WIDTH));
    group.selectedToggleProperty().addListener((o, was, is) -> chosen(was, is));
  }

  private void chosen(javafx.scene.control.Toggle was, javafx.scene.control.Toggle is) {
    if (is == null) {
      // Clicking the selected tab again keeps it selected.
      group.selectToggle(was);
    } else {
      select((String) is.getUserData());
    }
  }

  /**
   * Adds a tab. The first one is selected.
   *
   * @param id a stable id; the button's id is "show-" followed by this
   */
  public void add(String id, ObservableValue<String> name, Node content) {
    contents.put(id, content);
    setAlignment(content, Pos.TOP_CENTER); // a panel that does not fit keeps its top
    ToggleButton button = new ToggleButton();
    button.setId("show-" + id);
    button.getStyleClass().addAll("small", "deck-button");
    button.textProperty().bind(name);
    button.setMnemonicParsing(false);
    button.setMinWidth(Region.USE_PREF_SIZE);
    button.setToggleGroup(group);
    button.setUserData(id);
    buttons.put(id, button);
    arrangeHeader();
    if (contents.size() == 1) {
      select(id);
    }
    showHeader();
  }

  /** Whether to show the header when there are several tabs. */
  public void setHeaderShown(boolean shown) {
    headerShown = shown;
    showHeader();
  }

  /** Removes an unselected tab. */
  public void remove(String id) {
    if (!id.equals(selected.get()) && contents.remove(id) != null) {
      buttons.remove(id);
      arrangeHeader();
      showHeader();
    }
  }

  /** Moves these tabs behind the More button. The selected tab always stays visible. */
  public void putAside(Set<String> ids, ObservableValue<String> name) {
    aside = Set.copyOf(ids);
    more.textProperty().bind(name);
    arrangeHeader();
  }

  /** Whether the tabs behind More are shown. */
  public BooleanProperty asideShownProperty() {
    return more.selectedProperty();
  }

  private void arrangeHeader() {
    List<Node> all = new ArrayList<>();
    buttons.forEach(
        (id, button) -> {
          if (!aside.contains(id)) {
            all.add(button);
          }
        });
    if (!aside.isEmpty()) {
      all.add(more);
    }
    buttons.forEach(
        (id, button) -> {
          if (aside.contains(id) && (more.isSelected() || id.equals(selected.get()))) {
            all.add(button);
          }
        });
    if (!all.equals(tabs.getChildren())) {
      tabs.getChildren().setAll(all);
    }
  }

  private void showHeader() {
    setTop(headerShown && contents.size() > 1 ? header : null);
  }

  /** Selects a tab. An unknown id is ignored, because it may come from another version. */
  public void select(String id) {
    Node content = contents.get(id);
    if (content == null || id.equals(selected.get())) {
      return;
    }
    selected.set(id);
    group.selectToggle(Objects.requireNonNull(buttons.get(id)));
    setCenter(content);
    arrangeHeader();
  }

  public ReadOnlyStringProperty selectedProperty() {
    return selected.getReadOnlyProperty();
  }

  /** The selected tab. */
  public String selected() {
    return selected.get();
  }

  public List<String> ids() {
    return List.copyOf(contents.keySet());
  }

  /** Appends a badge, such as a count, to a tab's name. An empty text removes it. */
  public void setBadge(String id, String text) {
    ToggleButton button = Objects.requireNonNull(buttons.get(id));
    if (button.getGraphic() instanceof Label badge) {
      badge.setText(text);
      button.setGraphic(text.isEmpty() ? null : badge);
    } else if (!text.isEmpty()) {
      Label badge = new Label(text);
      badge.getStyleClass().add("deck-badge");
      button.setContentDisplay(ContentDisplay.RIGHT);
      button.setGraphic(badge);
    }
  }

  /** Puts a control at the right end of the header. */
  public void addTool(Node tool) {
    tools.getChildren().add(tool);
  }
}
