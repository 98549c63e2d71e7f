package io.lifeboat.console.ui.pages.drills.course;

import io.lifeboat.console.ui.kit.control.HeightForWidthPane;
import javafx.scene.layout.Region;

/** A wide card next to a narrow one, or above it if their minimum widths do not fit. */
final class UnequalPair extends HeightForWidthPane {
  private static final double GAP = 10;
  private static final double NARROW_SHARE = 0.38;

  private final Region wide;
  private final Region narrow;

  UnequalPair(Region wide, Region narrow) {
    this.wide = wide;
    this.narrow = narrow;
    getChildren().addAll(wide, narrow);
  }

  private boolean isStacked(double width) {
    return width < wide.minWidth(-1) + GAP + narrow.minWidth(-1);
  }

  private double narrowWidth(double width) {
    return Math.max(narrow.minWidth(-1), Math.floor(width * NARROW_SHARE));
  }

  @Override
  protected double heightAt(double width) {
    if (isStacked(width)) {
      return wide.prefHeight(width) + GAP + narrow.prefHeight(width);
    }
    double right = narrowWidth(width);
    return Math.max(wide.prefHeight(width - GAP - right), narrow.prefHeight(right));
  }

  @Override
  protected void layoutChildren() {
    double width = getWidth();
    if (isStacked(width)) {
      wide.resizeRelocate(0, 0, width, wide.prefHeight(width));
      narrow.resizeRelocate(0, wide.getHeight() + GAP, width, narrow.prefHeight(width));
    } else {
      double right = narrowWidth(width);
      wide.resizeRelocate(0, 0, width - GAP - right, getHeight());
      narrow.resizeRelocate(width - right, 0, right, getHeight());
    }
  }
}
