package io.lifeboat.console.ui.dock.events;

import javafx.scene.control.ListView;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Region;

/** Holds a list with a fixed cell size so that it shows whole rows only, and scrolls by rows. */
final class WholeRows extends Region {
  private final ListView<?> list;
  private double wheelPixels;

  WholeRows(ListView<?> list) {
    this.list = list;
    getChildren().add(list);
    setMinSize(0, 0);
    list.addEventFilter(ScrollEvent.SCROLL, this::onScroll);
    list.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> scrollBy(0));
  }

  @Override
  protected void layoutChildren() {
    double row = list.getFixedCellSize();
    double frame = list.snappedTopInset() + list.snappedBottomInset();
    double rows = Math.max(1, Math.floor((getHeight() - frame) / row));
    double before = list.getHeight();
    list.resizeRelocate(0, 0, getWidth(), row > 0 ? rows * row + frame : getHeight());
    if (list.getHeight() != before) {
      // The position is a fraction of what is hidden, which has changed.
      list.layout();
      scrollBy(0);
    }
  }

  private void onScroll(ScrollEvent e) {
    // A touchpad reports a few pixels at a time.
    wheelPixels -= e.getDeltaY();
    int rows = (int) (wheelPixels / list.getFixedCellSize());
    wheelPixels -= rows * list.getFixedCellSize();
    scrollBy(rows);
    e.consume();
  }

  private void scrollBy(int rows) {
    if (list.lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
      double hidden =
          list.getItems().size() - Math.round(flow.getHeight() / list.getFixedCellSize());
      if (hidden > 0) {
        flow.setPosition(
            Math.clamp((Math.round(flow.getPosition() * hidden) + rows) / hidden, 0, 1));
      }
    }
  }
}
