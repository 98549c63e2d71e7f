package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.console.ui.kit.control.Labels;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** A key or a value. Its height does not depend on its type size, so the columns line up. */
final class ValueCell extends StackPane {
  private static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");

  private final Label label = Labels.plain("value-cell");

  ValueCell(String id) {
    label.setId(id);
    getStyleClass().add("value-row");
    getChildren().add(label);
    VBox.setVgrow(this, Priority.ALWAYS);
  }

  Label label() {
    return label;
  }

  /** Makes room for a wrong value in this row. */
  void setRowDiffers(boolean differs) {
    pseudoClassStateChanged(DIFFERS, differs);
  }
}
