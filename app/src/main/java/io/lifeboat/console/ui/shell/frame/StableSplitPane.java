package io.lifeboat.console.ui.shell.frame;

import java.util.function.DoubleUnaryOperator;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.SplitPane;
import javafx.scene.input.MouseEvent;
import org.jspecify.annotations.Nullable;

/**
 * A two-part split pane whose divider returns to its position after a resize. A plain split pane
 * keeps the position that its smallest size forced on it.
 */
final class StableSplitPane extends SplitPane {
  private final DoubleUnaryOperator standard;
  private @Nullable Double chosen;
  private double placedForLength;

  /**
   * @param standard the default position, from 0 to 1, for a length in pixels
   */
  StableSplitPane(Orientation orientation, Node first, Node second, DoubleUnaryOperator standard) {
    super(first, second);
    this.standard = standard;
    setOrientation(orientation);
    getItems().subscribe(() -> placedForLength = 0);
    addEventFilter(
        MouseEvent.MOUSE_RELEASED,
        e -> {
          if (e.getTarget() instanceof Node node && isDivider(node)) {
            chosen = getDividerPositions()[0];
          }
        });
  }

  private boolean isDivider(Node node) {
    for (Node at = node; at != null; at = at.getParent()) {
      if (at.getStyleClass().contains("split-pane-divider")) {
        return equals(at.getParent());
      }
    }
    return false;
  }

  /** The position that the user chose, or the default. */
  double position() {
    return chosen != null ? chosen : standard.applyAsDouble(length());
  }

  void setUserPosition(double position) {
    chosen = position;
    placeAgain();
  }

  void placeAgain() {
    placedForLength = 0;
    requestLayout();
  }

  private double length() {
    return Math.max(1, getOrientation() == Orientation.HORIZONTAL ? getWidth() : getHeight());
  }

  @Override
  protected void layoutChildren() {
    super.layoutChildren();
    if (placedForLength != length() && getItems().size() == 2) {
      placedForLength = length();
      setDividerPositions(position());
      super.layoutChildren();
    }
  }
}
