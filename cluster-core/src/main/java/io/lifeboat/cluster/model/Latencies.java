package io.lifeboat.cluster.model;

import com.google.common.collect.ImmutableSortedMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A histogram of latencies. Unlike percentiles, histograms of several periods can be added.
 *
 * @param ms the number of answers in each {@linkplain #bucketMs bucket}
 */
public record Latencies(Map<Long, Long> ms) {
  public static final Latencies NONE = new Latencies(Map.of());

  public Latencies {
    ms = ImmutableSortedMap.copyOf(ms);
  }

  /** Rounds a latency up to whole milliseconds with two significant digits. */
  public static long bucketMs(long micros) {
    long wholeMs = Math.max(1, Math.ceilDiv(micros, 1_000));
    long step = 1;
    while (wholeMs > 100 * step) {
      step *= 10;
    }
    return Math.ceilDiv(wholeMs, step) * step;
  }

  public long count() {
    return ms.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The time within which this percentage of the answers came; empty without answers. */
  public OptionalLong percentileMs(double percent) {
    double rank = count() * percent / 100;
    long seen = 0;
    for (Map.Entry<Long, Long> bucket : ms.entrySet()) {
      seen += bucket.getValue();
      if (seen >= rank) {
        return OptionalLong.of(bucket.getKey());
      }
    }
    return OptionalLong.empty();
  }

  public Latencies plus(Latencies other) {
    if (ms.isEmpty() || other.ms.isEmpty()) {
      return ms.isEmpty() ? other : this;
    }
    return sum(List.of(this, other));
  }

  /** Much faster than adding them one by one, which sorts the buckets each time. */
  public static Latencies sum(List<Latencies> parts) {
    Map<Long, Long> sum = new HashMap<>();
    for (Latencies part : parts) {
      part.ms.forEach((bucket, count) -> sum.merge(bucket, count, Long::sum));
    }
    return new Latencies(sum);
  }
}
