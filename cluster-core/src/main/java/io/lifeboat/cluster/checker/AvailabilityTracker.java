package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long no client request was acknowledged. It adds up the intervals that the cluster
 * reported (see {@link Fact.ServiceUnavailable}); shorter pauses do not count.
 */
public final class AvailabilityTracker {
  private static final long MICROS_PER_MS = 1_000;

  private final List<Interval> intervals = new ArrayList<>();
  private @Nullable Long openSince;

  public void accept(FactRecord record) {
    switch (record.fact()) {
      case Fact.ServiceUnavailable down -> {
        if (openSince == null) {
          openSince = down.sinceMicros();
        }
      }
      case Fact.ServiceAvailable up -> {
        long length = up.unavailableMs() * MICROS_PER_MS;
        long from = openSince == null ? record.atMicros() - length : openSince;
        intervals.add(new Interval(from, from + length));
        openSince = null;
      }
      case Fact.MachinePaused(long ms) when ms >= Fact.MachinePaused.SLEEP_MS -> {
        if (openSince != null) {
          openSince += ms * MICROS_PER_MS;
        }
      }
      default -> {
        // Other facts do not concern the service.
      }
    }
  }

  /**
   * The total unavailable time between two moments on the clock of the facts. An open interval
   * counts up to the end.
   */
  public long unavailableMs(long fromMicros, long toMicros) {
    long sum = 0;
    for (Interval interval : intervals) {
      sum += interval.overlapMicros(fromMicros, toMicros);
    }
    if (openSince != null) {
      sum += new Interval(openSince, Long.MAX_VALUE).overlapMicros(fromMicros, toMicros);
    }
    return Math.round(sum / (double) MICROS_PER_MS);
  }

  private record Interval(long fromMicros, long toMicros) {
    long overlapMicros(long from, long to) {
      return Math.max(0, Math.min(to, toMicros) - Math.max(from, fromMicros));
    }
  }
}
