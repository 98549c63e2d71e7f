package io.lifeboat.console.ui.kit.control;

import io.lifeboat.console.ui.kit.theme.Themes;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/** Lays out equally wide columns side by side if they all fit, and stacks them otherwise. */
public final class ResponsiveColumns extends HeightForWidthPane {
  private static final double GAP = 16;

  private final double leastWidth;
  private final Region[] columns;

  /** Never shown. Its font has the size of the text in the columns. */
  private final Label sample = new Label();

  /**
   * Creates one column for each child.
   *
   * @param leastWidth the width that each needs to fit next to the others, in pixels at normal text
   *     size
   */
  public ResponsiveColumns(double leastWidth, Region... columns) {
    this.leastWidth = leastWidth;
    this.columns = columns.clone();
    sample.setVisible(false);
    sample.fontProperty().addListener(_ -> requestLayout());
    getChildren().addAll(columns);
    getChildren().add(sample);
  }

  private double innerWidth(double width) {
    return width - snappedLeftInset() - snappedRightInset();
  }

  private boolean isWide(double width) {
    double textScale = sample.getFont().getSize() / Themes.textPx(1);
    return innerWidth(width)
        >= columns.length * leastWidth * textScale + (columns.length - 1) * GAP;
  }

  private double columnWidth(double width) {
    return isWide(width)
        ? (innerWidth(width) - (columns.length - 1) * GAP) / columns.length
        : innerWidth(width);
  }

  @Override
  protected double heightAt(double width) {
    double height = 0;
    boolean wide = isWide(width);
    for (Region column : columns) {
      double own = column.prefHeight(columnWidth(width));
      height = wide ? Math.max(height, own) : height + own + GAP / 2;
    }
    return snappedTopInset() + height + snappedBottomInset();
  }

  @Override
  protected void layoutChildren() {
    boolean wide = isWide(getWidth());
    double each = columnWidth(getWidth());
    double x = snappedLeftInset();
    double y = snappedTopInset();
    for (Region column : columns) {
      double own = column.prefHeight(each);
      column.resizeRelocate(x, y, each, own);
      if (wide) {
        x += each + GAP;
      } else {
        y += own + GAP / 2;
      }
    }
  }
}
