package io.lifeboat.console.ui.kit.control;

import javafx.scene.Node;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import org.jspecify.annotations.Nullable;

/**
 * An overlay that takes the focus for a search and returns it. A click outside its box closes it.
 */
@SuppressWarnings("this-escape") // Subclasses override nothing that the constructor calls.
public abstract class SearchOverlay extends StackPane {
  private @Nullable Node focusBefore;

  protected SearchOverlay(String id) {
    setId(id);
    getStyleClass().add("overlay");
    setVisible(false);
    setOnMousePressed(e -> {
      if (equals(e.getTarget())) {
        close();
      }
    });
  }

  protected abstract void moveSelection(int by);

  protected void onKeyPressed(KeyEvent e) {
    switch (e.getCode()) {
      case ESCAPE -> close();
      case DOWN -> moveSelection(1);
      case UP -> moveSelection(-1);
      case PAGE_DOWN -> moveSelection(8);
      case PAGE_UP -> moveSelection(-8);
      default -> {
        return;
      }
    }
    e.consume();
  }

  protected final void rememberFocus() {
    focusBefore = getScene() == null ? null : getScene().getFocusOwner();
  }

  public final void close() {
    setVisible(false);
    if (focusBefore != null) {
      focusBefore.requestFocus();
    }
  }
}
