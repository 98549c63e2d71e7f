package io.lifeboat.console.ui.kit.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.control.Tooltip;

/** Creates tooltips that wrap long texts. */
public final class Tooltips {
  private static final double MAX_WIDTH = 420;

  private Tooltips() {}

  public static Tooltip wrapping() {
    return wrapping(MAX_WIDTH);
  }

  public static Tooltip wrapping(double maxWidth) {
    Tooltip tooltip = new Tooltip();
    tooltip.setWrapText(true);
    tooltip.setMaxWidth(maxWidth);
    return tooltip;
  }

  public static Tooltip of(String text) {
    Tooltip tooltip = wrapping();
    tooltip.setText(text);
    return tooltip;
  }

  public static Tooltip bound(ObservableValue<String> text) {
    Tooltip tooltip = wrapping();
    tooltip.textProperty().bind(text);
    return tooltip;
  }
}
