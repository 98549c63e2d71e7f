package io.lifeboat.console.ui.kit.control;

import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.controlsfx.control.ToggleSwitch;

/** A toggle switch with a clickable label. */
public final class Switch extends ToggleSwitch {

  private boolean isUpdating;

  /** Creates a switch in the off position. */
  public Switch() {
    addEventHandler(
        MouseEvent.MOUSE_CLICKED,
        e -> {
          boolean onTheThumb = e.getTarget() instanceof Node target && isPartOfThumb(target);
          if (e.getButton() == MouseButton.PRIMARY && !onTheThumb && !isDisabled()) {
            requestFocus();
            fire();
          }
        });
  }

  /** The listener hears of the user's changes, and not of those by {@link #show}. */
  public void setOnToggled(Consumer<Boolean> listener) {
    selectedProperty()
        .subscribe((was, is) -> {
          if (!isUpdating) {
            listener.accept(is);
          }
        });
  }

  public void show(boolean on) {
    isUpdating = true;
    setSelected(on);
    isUpdating = false;
  }

  private boolean isPartOfThumb(Node target) {
    for (Node node = target; node != null && node != this; node = node.getParent()) {
      if (node.getStyleClass().contains("thumb") || node.getStyleClass().contains("thumb-area")) {
        return true;
      }
    }
    return false;
  }
}
