package io.lifeboat.console.ui.log;

/**
 * The layout of the canvas: an overview of the whole log at the top, then the index axis, then a
 * row for each node with its name on the left.
 *
 * @param px the size of normal text
 */
record LogLayout(double width, double height, int rows, double px) {
  private static final double LEAST_ROW = 1.7;
  private static final double LARGEST_ROW = 4.0;
  private static final double MARKED_ROW = 2.8;

  /** Where the cells start. */
  double left() {
    return Math.round(px * 6.4);
  }

  double cellsWidth() {
    return Math.max(1, width - left() - px * 0.4);
  }

  double overviewTop() {
    return px * 0.4;
  }

  double overviewHeight() {
    return Math.round(px * 0.95);
  }

  double axisTop() {
    return overviewTop() + overviewHeight() + px * 0.35;
  }

  double rowsTop() {
    return Math.round(axisTop() + px * 1.35);
  }

  double rowHeight() {
    double room = (height - rowsTop() - px * 0.2) / Math.max(1, rows);
    return Math.floor(Math.clamp(room, px * LEAST_ROW, px * LARGEST_ROW));
  }

  double rowTop(int row) {
    return rowsTop() + row * rowHeight();
  }

  /** Whether there is room for the marks' letters below the cells. */
  boolean hasLetters() {
    return rowHeight() >= px * MARKED_ROW;
  }

  double cellTop(int row) {
    return rowTop(row) + 2.5;
  }

  double cellHeight() {
    double marks = hasLetters() ? px * 1.62 : px * 0.42;
    return Math.max(px * 1.1, rowHeight() - marks - 4);
  }

  double marksTop(int row) {
    return cellTop(row) + cellHeight();
  }

  /** The minimum height at which all rows fit. */
  static double minHeight(int rows, double px) {
    LogLayout any = new LogLayout(100, 0, rows, px);
    return any.rowsTop() + rows * Math.floor(px * LEAST_ROW) + px * 0.4;
  }

  /** The height at which all rows have their maximum size. */
  static double preferredHeight(int rows, double px) {
    LogLayout any = new LogLayout(100, 0, rows, px);
    return any.rowsTop() + rows * Math.floor(px * 3.5) + px * 0.4;
  }

  /** The row at this height, or -1. */
  int rowAt(double y) {
    int row = (int) Math.floor((y - rowsTop()) / rowHeight());
    return y < rowsTop() || row >= rows ? -1 : row;
  }

  boolean isOnOverview(double y) {
    return y < axisTop();
  }

  boolean isOnCells(double x) {
    return x >= left();
  }
}
