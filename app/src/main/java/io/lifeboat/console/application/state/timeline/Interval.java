package io.lifeboat.console.application.state.timeline;

import org.jspecify.annotations.Nullable;

/**
 * A period on the fact clock, with a value.
 *
 * @param toMicros when it ended, or null while it is open
 * @param beganBy the sequence number of the fact that started it
 */
public record Interval<V>(long fromMicros, @Nullable Long toMicros, V value, long beganBy) {

  /** Whether it has not ended yet. */
  public boolean isOpen() {
    return toMicros == null;
  }

  /** Its end, or the given time while it is open. */
  public long endMicros(long nowMicros) {
    return toMicros == null ? Math.max(fromMicros, nowMicros) : toMicros;
  }

  Interval<V> closeAt(long atMicros) {
    return new Interval<>(fromMicros, Math.max(fromMicros, atMicros), value, beganBy);
  }
}
