package io.lifeboat.console.ui.control;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A button that explains why it is disabled. JavaFX shows no tooltip on a disabled control, so the
 * tooltip is installed on a wrapper.
 */
public final class ActionButton extends StackPane {
  private final Button button = new Button();
  private final Tooltip tooltip = new Tooltip();
  private final ObjectProperty<@Nullable Runnable> onLook = new SimpleObjectProperty<>();

  public ActionButton(String id, Runnable act) {
    getStyleClass().add("action-button");
    button.setId(id);
    button.setMaxWidth(Double.MAX_VALUE);
    button.setMnemonicParsing(false);
    button.setOnAction(e -> act.run());
    tooltip.setShowDelay(Duration.millis(300));
    tooltip.setWrapText(true);
    tooltip.setMaxWidth(420);
    Tooltip.install(this, tooltip);
    setOnMouseEntered(e -> firePreview());
    button
        .focusedProperty()
        .addListener(
            (o, was, is) -> {
              if (is) {
                firePreview();
              }
            });
    getChildren().add(button);
  }

  /** Sets the button's name and a description of its action, or the reason it is disabled. */
  public void show(String name, String line, boolean possible) {
    if (!possible && button.isFocused()) {
      // Otherwise the focus would move to the next button, and the next Space or Enter would
      // trigger it.
      requestFocus();
    }
    button.setText(name);
    button.setDisable(!possible);
    button.setAccessibleHelp(line);
    tooltip.setText(line);
  }

  /** Called on hover or focus, even while the action is disabled. */
  public void setOnPreview(Runnable listener) {
    onLook.set(listener);
  }

  public Button button() {
    return button;
  }

  private void firePreview() {
    Runnable listener = onLook.get();
    if (listener != null) {
      listener.run();
    }
  }
}
