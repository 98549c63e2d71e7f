package io.lifeboat.console.ui.stage;

import java.util.ArrayList;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Pane;
import javafx.scene.shape.Circle;

/** A dot with a short tail in place of the mouse pointer, for an audience to follow. */
final class LaserPointer extends Pane {
  private static final int TAIL = 7;
  private static final double RADIUS = 9;

  private final BooleanProperty on = new SimpleBooleanProperty(this, "on");
  private final List<Circle> dots = new ArrayList<>();
  private double x;
  private double y;

  /** Creates a disabled pointer for the window with this root. */
  public LaserPointer(Node root) {
    setId("laser");
    setMouseTransparent(true);
    setManaged(false);
    for (int i = TAIL; i >= 0; i--) {
      Circle dot = new Circle(RADIUS * (1 - i / (TAIL + 2.0)));
      dot.getStyleClass().add(i == 0 ? "laser" : "laser-tail");
      dot.setOpacity(i == 0 ? 1 : 0.5 * (1 - i / (TAIL + 1.0)));
      dots.add(dot);
    }
    getChildren().setAll(dots);
    setVisible(false);
    root.addEventFilter(MouseEvent.MOUSE_MOVED, this::onMouseMoved);
    root.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::onMouseMoved);
    on.addListener((o, was, is) -> {
      setVisible(is);
      root.setCursor(is ? Cursor.NONE : null);
    });
  }

  public BooleanProperty enabledProperty() {
    return on;
  }

  private void onMouseMoved(MouseEvent e) {
    x = e.getSceneX();
    y = e.getSceneY();
  }

  /** Advances one frame. The tail covers half of its remaining distance. */
  public void advanceFrame() {
    if (!isVisible()) {
      return;
    }
    double towardsX = x;
    double towardsY = y;
    for (int i = dots.size() - 1; i >= 0; i--) {
      Circle dot = dots.get(i);
      boolean head = i == dots.size() - 1;
      dot.setCenterX(head ? towardsX : (dot.getCenterX() + towardsX) / 2);
      dot.setCenterY(head ? towardsY : (dot.getCenterY() + towardsY) / 2);
      towardsX = dot.getCenterX();
      towardsY = dot.getCenterY();
    }
  }
}
