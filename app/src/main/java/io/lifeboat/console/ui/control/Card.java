package io.lifeboat.console.ui.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** A raised area for things that belong together. */
public final class Card extends VBox {
  public Card(Node... content) {
    super(content);
    getStyleClass().add("kit-card");
  }

  public Card(ObservableValue<String> title, Node... content) {
    this(content);
    getChildren().addFirst(Labels.bound(title, "kit-title"));
  }
}
