package io.lifeboat.console.ui.control;

import javafx.beans.value.ObservableValue;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Tooltip;
import javafx.util.Duration;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;

/** Gives a button an icon, and a name for tooltips and screen readers. */
public final class IconButtons {
  private IconButtons() {}

  public static <T extends ButtonBase> T of(
      T button, String id, Ikon icon, ObservableValue<String> name) {
    button.setId(id);
    button.setGraphic(new FontIcon(icon));
    Tooltip tooltip = new Tooltip();
    tooltip.setShowDelay(Duration.millis(300));
    tooltip.textProperty().bind(name);
    button.setTooltip(tooltip);
    button.accessibleTextProperty().bind(name);
    return button;
  }
}
