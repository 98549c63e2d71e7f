package io.lifeboat.console.ui.pages.data.log;

import io.lifeboat.console.application.state.timeline.AxisScale;

/**
 * The viewport on the logs. It stays within the given bounds, with room for one more entry at the
 * end.
 *
 * @param left the index at the left edge, with a fraction
 * @param cell how wide one index is, in pixels
 * @param width the width of the view, in pixels
 */
record LogViewport(double left, double cell, double width) {
  /** The cell width that fits four digits. */
  static final double CELL = 30;

  static final double LARGEST_CELL = 72;

  /** The minimum width at which a cell shows its number. */
  static final double NUMBERED = 22;

  /** The minimum width for separate cells. Narrower cells merge into bands. */
  static final double CELLED = 7;

  private static final double MARGIN = 24;
  private static final int ROOM_CELLS = 3;

  static LogViewport initial(double width) {
    return new LogViewport(1, CELL, Math.max(1, width));
  }

  /** Where the cell of this index starts, 0 at the left edge. */
  double x(long index) {
    return x((double) index);
  }

  double x(double index) {
    return (index - left) * cell;
  }

  /** The position of the cell's centre. */
  double centreX(long index) {
    return x(index) + cell / 2;
  }

  long indexAt(double x) {
    return (long) Math.floor(left + x / cell);
  }

  /** The first index that is visible, at least in part. */
  long firstIndex() {
    return (long) Math.floor(left);
  }

  long lastIndex() {
    return (long) Math.ceil(left + width / cell) - 1;
  }

  /** How many indices share a pixel. */
  long indicesPerPixel() {
    return Math.max(1, (long) Math.ceil(1 / cell));
  }

  /** The interval between axis labels of this width: 1, 2, 5, 10, 20, 50 … */
  long labelStep(double labelWidth) {
    return (long) AxisScale.roundUp(Math.max(1, labelWidth / cell));
  }

  /** Whether the other viewport moves an edge of this one by a pixel or more. */
  boolean differsVisiblyFrom(LogViewport other) {
    return Math.abs(other.x(left)) >= 1 || Math.abs(other.x(left + width / cell) - width) >= 1;
  }

  boolean hasVisibleCells() {
    return cell >= CELLED;
  }

  boolean hasCellLabels() {
    return cell >= NUMBERED;
  }

  /** Zooms around {@code aboutX}. A factor above 1 enlarges the cells. */
  LogViewport zoomed(double factor, double aboutX, LogBounds bounds) {
    double next = Math.clamp(cell * factor, minCellWidth(bounds), LARGEST_CELL);
    double index = left + aboutX / cell;
    return new LogViewport(index - aboutX / next, next, width).clampedTo(bounds);
  }

  LogViewport movedBy(double indices, LogBounds bounds) {
    return new LogViewport(left + indices, cell, width).clampedTo(bounds);
  }

  LogViewport centredOn(long index, LogBounds bounds) {
    return new LogViewport(index + 0.5 - width / cell / 2, cell, width).clampedTo(bounds);
  }

  /** Scrolls to the end of the logs. */
  LogViewport atEnd(LogBounds bounds) {
    return new LogViewport(maxLeftIndex(bounds), cell, width).clampedTo(bounds);
  }

  /** Centres the index unless it is already clearly visible. */
  LogViewport scrolledTo(long index, LogBounds bounds) {
    double x = x(index);
    boolean inSight = x >= 0 && x + cell <= width;
    return inSight ? this : centredOn(index, bounds);
  }

  LogViewport zoomedToFit(LogBounds bounds) {
    return new LogViewport((double) bounds.first(), minCellWidth(bounds), width).clampedTo(bounds);
  }

  LogViewport resized(double nextWidth, LogBounds bounds) {
    return new LogViewport(left, cell, Math.max(1, nextWidth)).clampedTo(bounds);
  }

  /** Clamps the viewport after the bounds or the view changed. */
  LogViewport clampedTo(LogBounds bounds) {
    double wide = Math.clamp(cell, minCellWidth(bounds), LARGEST_CELL);
    LogViewport sized = wide == cell ? this : new LogViewport(left, wide, width);
    double first = (double) bounds.first();
    double most = Math.max(first, sized.maxLeftIndex(bounds));
    double next = Math.clamp(sized.left, first, most);
    return new LogViewport(next, wide, width);
  }

  private double maxLeftIndex(LogBounds bounds) {
    double room = hasVisibleCells() ? ROOM_CELLS : MARGIN / cell;
    return bounds.last() + 1 + room - width / cell;
  }

  private double minCellWidth(LogBounds bounds) {
    return Math.min(CELL, Math.max(1, width - MARGIN) / bounds.span());
  }
}
