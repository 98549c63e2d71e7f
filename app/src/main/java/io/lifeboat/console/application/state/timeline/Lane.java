package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.collect.BinarySearch;
import io.lifeboat.cluster.collect.Chronicle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The periods of one subject, which never overlap. There may be gaps, in which the value is not
 * known or not important. Immutable: finished periods are shared with the previous lane and the
 * current one is kept separately, so adding a fact takes the same time after an hour as at the
 * start.
 */
public final class Lane<V> {
  private final Chronicle<Interval<V>> closed;
  private final @Nullable Interval<V> open;

  private Lane(Chronicle<Interval<V>> closed, @Nullable Interval<V> open) {
    this.closed = closed;
    this.open = open;
  }

  /** A lane that keeps this many finished periods and drops older ones. */
  public static <V> Lane<V> ofCapacity(int capacity) {
    return new Lane<>(Chronicle.ofCapacity(capacity), null);
  }

  /** The finished periods, oldest first. */
  public List<Interval<V>> closedIntervals() {
    return closed;
  }

  /** The current period, or null. */
  public @Nullable Interval<V> openInterval() {
    return open;
  }

  /** All periods that overlap this range, oldest first. */
  public List<Interval<V>> within(long fromMicros, long toMicros) {
    List<Interval<V>> found = new ArrayList<>();
    for (int i = firstEndingFrom(fromMicros); i < closed.size(); i++) {
      Interval<V> interval = closed.get(i);
      if (interval.fromMicros() > toMicros) {
        break;
      }
      found.add(interval);
    }
    if (open != null && open.fromMicros() <= toMicros) {
      found.add(open);
    }
    return found;
  }

  /** The period at this moment, or null. Where two periods meet, the later one. */
  public @Nullable Interval<V> at(long micros) {
    List<Interval<V>> found = within(micros, micros);
    return found.isEmpty() ? null : found.getLast();
  }

  private int firstEndingFrom(long micros) {
    return BinarySearch.first(0, closed.size(), i -> closed.get(i).endMicros(micros) >= micros);
  }

  /**
   * Starts a new value at this moment; returns the same lane if the value has not changed. The
   * moment cannot be before the end of the last period, because facts from different threads may be
   * out of order by microseconds.
   */
  Lane<V> withValue(V value, long atMicros, long sequence) {
    if (open != null && open.value().equals(value)) {
      return this;
    }
    Lane<V> ended = end(atMicros);
    long from = Math.max(atMicros, ended.lastEndMicros());
    return new Lane<>(ended.closed, new Interval<>(from, null, value, sequence));
  }

  /**
   * Sets a value from an earlier moment on. Later periods are removed, and the one at that moment
   * ends there.
   */
  Lane<V> withValueSince(V value, long atMicros, long sequence) {
    if (open != null && open.value().equals(value)) {
      return this;
    }
    boolean takenBack = open != null && open.fromMicros() >= atMicros;
    Lane<V> rest = takenBack ? new Lane<>(closed, null) : this;
    return rest.withValue(value, atMicros, sequence);
  }

  /** Leaves a gap in the current period, if there is one. */
  Lane<V> interrupt(long fromMicros, long untilMicros, long sequence) {
    return open == null ? this : end(fromMicros).withValue(open.value(), untilMicros, sequence);
  }

  /** Ends the current period. */
  Lane<V> end(long atMicros) {
    if (open == null) {
      return this;
    }
    Interval<V> last = open.closeAt(atMicros);
    boolean instant = Objects.equals(last.toMicros(), last.fromMicros());
    return new Lane<>(instant ? closed : closed.plus(last), null);
  }

  long lastEndMicros() {
    return closed.isEmpty() ? Long.MIN_VALUE : closed.get(closed.size() - 1).endMicros(0);
  }
}
