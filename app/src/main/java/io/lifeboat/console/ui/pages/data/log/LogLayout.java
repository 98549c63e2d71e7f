package io.lifeboat.console.ui.pages.data.log;

/**
 * The layout of the canvas: the index axis, then a row for each node with its name on the left.
 *
 * @param px the size of normal text
 * @param nameWidth of the longest name of a node
 */
record LogLayout(double width, double height, int rows, double px, double nameWidth) {
  /** The size of the names, in that of normal text. */
  static final double NAME = 1.45;

  private static final double AXIS = 1.8;
  private static final double LEAST_ROW = 1.7;
  private static final double LARGEST_ROW = 5.5;

  /** Where the roles start, after the names. */
  double rolesLeft() {
    return Math.max(px * 3.4, px * 1.4 + nameWidth);
  }

  /** Where the cells start. */
  double left() {
    return Math.round(rolesLeft() + px * 8.6);
  }

  double cellsWidth() {
    return Math.max(1, width - left() - px * 0.4);
  }

  double rowHeight() {
    return Math.max(1, Math.floor((height - px * AXIS) / Math.max(1, rows)));
  }

  double rowTop(int row) {
    return Math.floor(px * AXIS) + row * rowHeight();
  }

  double cellTop(int row) {
    return rowTop(row) + Math.floor(rowHeight() * 0.14);
  }

  double cellHeight() {
    return Math.ceil(rowHeight() * 0.72);
  }

  /** The minimum height at which all rows fit. */
  static double minHeight(int rows, double px) {
    return px * (AXIS + rows * LEAST_ROW);
  }

  static double preferredHeight(int rows, double px) {
    return px * (AXIS + rows * LARGEST_ROW);
  }

  /** The row at this height, or -1. */
  int rowAt(double y) {
    int row = (int) Math.floor((y - rowTop(0)) / rowHeight());
    return row < 0 || row >= rows ? -1 : row;
  }

  boolean isOnCells(double x) {
    return x >= left();
  }
}
