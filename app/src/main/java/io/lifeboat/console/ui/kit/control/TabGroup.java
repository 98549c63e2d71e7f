package io.lifeboat.console.ui.kit.control;

import java.util.Set;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** A deck with a row of tabs. A tab keeps room for its badge, so that no tab ever moves. */
public final class TabGroup extends Deck {
  /** Wraps in a narrow window, so that no tab is out of reach. */
  private final FlowPane tabs = new FlowPane(2, 2);

  private final HBox header = Boxes.row("deck-header", tabs);
  private Set<String> unlisted = Set.of();

  /**
   * Creates an empty tab group.
   *
   * @param id a stable id; the control's id is "deck-" followed by this
   */
  public TabGroup(String id) {
    setId("deck-" + id);
    getStyleClass().add("deck");
    header.setMinWidth(0);
    HBox.setHgrow(tabs, Priority.ALWAYS);
    tabs.setAlignment(Pos.CENTER_LEFT);
    // With the default of 400 pixels, the header reserves a second row that it does not use.
    tabs.setPrefWrapLength(1_000);
    setTop(header);
    entries().subscribe(this::showTabs);
    selectedProperty().subscribe(this::hideUnlistedTabs);
  }

  /** Leaves out the tabs with these ids, except while one of them is selected. */
  public void setUnlisted(Set<String> ids) {
    unlisted = ids;
    hideUnlistedTabs();
  }

  private void showTabs() {
    tabs.getChildren().setAll(entries().stream().map(this::tab).toList());
    hideUnlistedTabs();
  }

  private void hideUnlistedTabs() {
    for (Node tab : tabs.getChildren()) {
      String id = (String) tab.getUserData();
      Labels.setShown(tab, !unlisted.contains(id) || id.equals(selected()));
    }
  }

  /** Adds a control at the end of the row of tabs. */
  public void addTool(Node control) {
    header.getChildren().add(control);
  }

  /** Adds a control at the end of the row of tabs, and its details below that row. */
  public void addTool(Node control, Node details) {
    addTool(control);
    setTop(null);
    setTop(new VBox(header, details));
  }

  private ToggleButton tab(Entry entry) {
    ToggleButton button = button(entry);
    button.setUserData(entry.id());
    button.getStyleClass().add("deck-button");
    button.setMinWidth(USE_PREF_SIZE);
    button.setContentDisplay(ContentDisplay.RIGHT);
    Label badge = badge(entry);
    button.graphicProperty().bind(entry.badge().map(text -> badge));
    return button;
  }
}
