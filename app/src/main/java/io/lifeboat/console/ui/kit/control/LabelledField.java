package io.lifeboat.console.ui.kit.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** An input with its name above it. */
public final class LabelledField extends VBox {
  public LabelledField(ObservableValue<String> name, Node input) {
    Label label = Labels.bound(name, "caption");
    label.setLabelFor(input);
    getStyleClass().add("kit-field");
    getChildren().addAll(label, input);
  }
}
