package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.fact.FactRecord;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Sorts facts from several processes by time, by buffering each one briefly. Not thread-safe. */
final class FactReorderBuffer {
  /** Longer than a fact usually takes from another process. */
  static final long HOLD_MICROS = 25_000;

  /** With more facts than this, the earliest one leaves without waiting. */
  static final int MAX_HELD = 65_536;

  private final PriorityQueue<FactRecord> held =
      new PriorityQueue<>(
          Comparator.comparingLong(FactRecord::atMicros).thenComparingLong(FactRecord::sequence));
  private long lastMicros;

  /** Adds a fact. Its sequence number reflects the order of arrival. */
  void add(FactRecord fact) {
    held.add(fact);
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  /**
   * The next fact that has waited long enough, or null. One that came too late gets the time of its
   * predecessor.
   */
  @Nullable FactRecord next(long nowMicros) {
    if (held.isEmpty()
        || (held.size() <= MAX_HELD && held.element().atMicros() > nowMicros - HOLD_MICROS)) {
      return null;
    }
    FactRecord fact = held.remove();
    lastMicros = Math.max(lastMicros, fact.atMicros());
    return new FactRecord(fact.sequence(), lastMicros, fact.observer(), fact.cause(), fact.fact());
  }
}
