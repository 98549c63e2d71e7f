package io.lifeboat.console.application.state.trend;

/**
 * The latest part of a time series in a fixed number of buckets. The samples in one bucket become
 * one point, so a fast source needs no more space than a slow one. Immutable.
 */
public final class TrendBuffer {

  /** How several samples in one bucket are combined. Any number replaces NaN ("not known"). */
  public enum Merge {
    MEAN,
    MAX,
    LAST
  }

  private final Merge merge;
  private final int capacity;
  private final long bucketMicros;
  private final Series points;

  /** How many numbers the last point combines. */
  private final int inLast;

  private TrendBuffer(Merge merge, int capacity, long bucketMicros, Series points, int inLast) {
    this.merge = merge;
    this.capacity = capacity;
    this.bucketMicros = bucketMicros;
    this.points = points;
    this.inLast = inLast;
  }

  /**
   * An empty buffer.
   *
   * @param windowMicros the length of the time window
   * @param capacity the maximum number of points
   */
  public static TrendBuffer of(Merge merge, long windowMicros, int capacity) {
    long bucket = Math.max(1, windowMicros / capacity);
    return new TrendBuffer(merge, capacity, bucket, Series.EMPTY, 0);
  }

  /** Adds a sample, which must not be older than the last one. */
  public TrendBuffer plus(long at, double value) {
    int size = points.size();
    boolean sameBucket = size > 0 && at / bucketMicros == points.atMicros(size - 1) / bucketMicros;
    return sameBucket ? mergeIntoLast(value) : appendPoint(at, value);
  }

  private TrendBuffer appendPoint(long at, double value) {
    int dropped = Math.max(firstWithin(at), points.size() + 1 - capacity);
    return copy(points.plus(at, value, dropped), Double.isNaN(value) ? 0 : 1);
  }

  /** The first point within the time window. */
  private int firstWithin(long now) {
    int first = 0;
    while (first < points.size() && now - points.atMicros(first) > bucketMicros * capacity) {
      first++;
    }
    return first;
  }

  private TrendBuffer mergeIntoLast(double value) {
    if (Double.isNaN(value)) {
      return this;
    }
    double before = points.value(points.size() - 1);
    double now =
        inLast == 0
            ? value
            : switch (merge) {
              case MEAN -> before + (value - before) / (inLast + 1);
              case MAX -> Math.max(before, value);
              case LAST -> value;
            };
    if (inLast > 0 && merge != Merge.MEAN && now == before) {
      return this;
    }
    return copy(points.withLast(now), inLast + 1);
  }

  private TrendBuffer copy(Series next, int numbersInLast) {
    return new TrendBuffer(merge, capacity, bucketMicros, next, numbersInLast);
  }

  public Series series() {
    return points;
  }
}
