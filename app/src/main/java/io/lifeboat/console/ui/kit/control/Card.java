package io.lifeboat.console.ui.kit.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** A raised area for things that belong together. */
@SuppressWarnings("this-escape") // Subclasses do not override the lists of a pane.
public class Card extends VBox {
  public Card(Node... content) {
    super(content);
    getStyleClass().add("kit-card");
  }

  public Card(ObservableValue<String> title, Node... content) {
    this(content);
    getChildren().addFirst(Labels.bound(title, "kit-title"));
  }
}
