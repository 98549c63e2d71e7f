package io.lifeboat.console.application.state.trend;

import java.util.Arrays;
import java.util.Objects;

/**
 * An immutable part of a time series, oldest value first. NaN means "not known" and is drawn as a
 * gap, never as zero.
 */
public final class Series {
  public static final Series EMPTY = new Series(new long[0], new double[0]);

  /** How many points are added before all of them are copied. */
  private static final int MAX_RECENT = 24;

  // A new series is made for many facts, so it shares arrays with the previous one. Its points are
  // the older ones from the index "first", then the recent ones.
  private final Points older;
  private final int first;
  private final Points recent;
  private final int size;

  /** Overrides the last value of the arrays, because it changes most often. */
  private final double last;

  @SuppressWarnings("ArrayRecordComponent") // private, never changed or compared
  private record Points(long[] atMicros, double[] values) {
    static final Points NONE = new Points(new long[0], new double[0]);

    int size() {
      return values.length;
    }
  }

  /**
   * @param atMicros the times on the fact clock, ascending
   * @param values one value for each time
   */
  public Series(long[] atMicros, double[] values) {
    this(
        Points.NONE,
        0,
        new Points(atMicros.clone(), values.clone()),
        values.length == 0 ? Double.NaN : values[values.length - 1]);
    if (atMicros.length != values.length) {
      throw new IllegalArgumentException("as many values as times are needed");
    }
  }

  private Series(Points older, int first, Points recent, double last) {
    this.older = older;
    this.first = first;
    this.recent = recent;
    this.size = older.size() - first + recent.size();
    this.last = last;
  }

  /** Returns a copy with a different last value. */
  Series withLast(double value) {
    return new Series(older, first, recent, value);
  }

  /** Returns a copy with another point at the end, and without this many at the start. */
  Series plus(long at, double value, int dropped) {
    if (recent.size() >= MAX_RECENT || first + dropped > older.size()) {
      Points added = new Points(new long[] {at}, new double[] {value});
      return new Series(from(dropped), 0, added, value);
    }
    int count = recent.size();
    long[] times = Arrays.copyOf(recent.atMicros, count + 1);
    double[] values = Arrays.copyOf(recent.values, count + 1);
    times[count] = at;
    if (count > 0) {
      values[count - 1] = last;
    }
    return new Series(older, first + dropped, new Points(times, values), value);
  }

  private Points from(int index) {
    Points kept = new Points(new long[size - index], new double[size - index]);
    for (int i = index; i < size; i++) {
      kept.atMicros[i - index] = atMicros(i);
      kept.values[i - index] = value(i);
    }
    return kept;
  }

  public int size() {
    return size;
  }

  public long atMicros(int i) {
    int at = first + Objects.checkIndex(i, size);
    return at < older.size() ? older.atMicros[at] : recent.atMicros[at - older.size()];
  }

  public double value(int i) {
    int at = first + Objects.checkIndex(i, size);
    if (i == size - 1) {
      return last;
    }
    return at < older.size() ? older.values[at] : recent.values[at - older.size()];
  }
}
