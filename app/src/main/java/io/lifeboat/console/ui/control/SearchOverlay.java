package io.lifeboat.console.ui.control;

import javafx.scene.Node;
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
    setOnMousePressed(
        e -> {
          if (equals(e.getTarget())) {
            close();
          }
        });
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
