package io.lifeboat.console.ui.control;

import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** The number of a line in an editor, with a mark if the line has an error. */
public final class Gutter extends HBox {
  private static final PseudoClass FAULTY = PseudoClass.getPseudoClass("faulty");

  /**
   * @param faultId followed by the line, the id of a gutter with a mark
   */
  public Gutter(int line, boolean isFaulty, String faultId) {
    Label number = Labels.line(String.valueOf(line), "gutter-number");
    number.setMinWidth(USE_PREF_SIZE);
    getChildren().addAll(Labels.line(isFaulty ? "✕" : "", "gutter-mark"), number);
    getStyleClass().add("gutter");
    pseudoClassStateChanged(FAULTY, isFaulty);
    setId(isFaulty ? faultId + line : null);
  }
}
