package io.lifeboat.console.ui.dock.timeline;

/**
 * The visible time range, in microseconds on the fact clock.
 *
 * @param following whether its right end follows the present
 */
record TimeWindow(double fromMicros, double spanMicros, boolean following) {
  static final double SHORTEST_MICROS = 5_000;
  static final double LONGEST_MICROS = 4 * 3_600e6;

  /** The last minute, following the present. */
  static final TimeWindow LAST_MINUTE = new TimeWindow(-60e6, 60e6, true);

  /** The free margin on the right while following the present. */
  private static final double MARGIN = 0.02;

  double toMicros() {
    return fromMicros + spanMicros;
  }

  double centreMicros() {
    return fromMicros + spanMicros / 2;
  }

  boolean contains(long micros) {
    return (double) micros >= fromMicros && (double) micros <= toMicros();
  }

  /** Advances the range if it follows the present. A young run fills it from the left. */
  TimeWindow advancedTo(long nowMicros) {
    return following
        ? new TimeWindow(Math.max(0, nowMicros - spanMicros * (1 - MARGIN)), spanMicros, true)
        : this;
  }

  /**
   * Zooms around this moment. A range that follows the present keeps following.
   *
   * @param factor below 1 to see more detail
   */
  TimeWindow zoom(double factor, double aroundMicros) {
    double span = Math.clamp(spanMicros * factor, SHORTEST_MICROS, LONGEST_MICROS);
    double anchor = following ? toMicros() - spanMicros * MARGIN : aroundMicros;
    double from = anchor - (anchor - fromMicros) * span / spanMicros;
    return new TimeWindow(from, span, following);
  }

  /** Pans and stops following. Part of the run always stays visible. */
  TimeWindow pan(double byMicros, long nowMicros) {
    double earliest = -spanMicros * 0.9;
    double latest = Math.max(earliest, nowMicros - spanMicros * 0.1);
    double from = Math.clamp(fromMicros + byMicros, earliest, latest);
    return new TimeWindow(from, spanMicros, false);
  }

  /** Returns a window centred on this moment. */
  TimeWindow centredOn(long micros) {
    return new TimeWindow((double) micros - spanMicros / 2, spanMicros, false);
  }

  /** Fits this interval with a margin of one third. */
  static TimeWindow fittedTo(long fromMicros, long toMicros) {
    double length = Math.max((double) (toMicros - fromMicros), SHORTEST_MICROS);
    double span = Math.min(length * 5 / 3, LONGEST_MICROS);
    return new TimeWindow((double) fromMicros - length / 3, span, false);
  }

  TimeWindow followingFrom(long nowMicros) {
    return new TimeWindow(fromMicros, spanMicros, true).advancedTo(nowMicros);
  }
}
