package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.ui.kit.action.ActionItem;
import io.lifeboat.console.ui.kit.i18n.I18n;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;

/**
 * A button that explains why it is disabled. JavaFX shows no tooltip on a disabled control, so the
 * tooltip is installed on a wrapper.
 */
public final class ActionButton extends StackPane {
  private final Button button;
  private final Tooltip tooltip = Tooltips.wrapping();
  private Runnable onPreview = () -> {};

  public ActionButton(String id, Runnable act, String... styles) {
    getStyleClass().add("action-button");
    button = Buttons.of(id, act, styles);
    button.setMaxWidth(Double.MAX_VALUE);
    tooltip.setShowDelay(Duration.millis(300));
    Tooltip.install(this, tooltip);
    setOnMouseEntered(e -> onPreview.run());
    button
        .focusedProperty()
        .addListener((o, was, is) -> {
          if (is) {
            onPreview.run();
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

  public void show(I18n i18n, MessageKey name, MessageKey line, boolean possible) {
    show(i18n.text(name), i18n.text(line), possible);
  }

  /** Shows an action under this name. */
  public void show(I18n i18n, MessageKey name, ActionItem item) {
    show(i18n.text(name), i18n.text(item.statusText()), item.isPossible());
  }

  public void show(I18n i18n, ActionItem item) {
    show(i18n.text(item.name()), i18n.text(item.statusText()), item.isPossible());
  }

  /** Called on hover or focus, even while the action is disabled. */
  public void setOnPreview(Runnable listener) {
    onPreview = listener;
  }

  public Button button() {
    return button;
  }
}
