package io.lifeboat.cluster.worker;

import java.util.List;
import java.util.stream.Stream;

/**
 * How often a copy of the user's program reports. A slow job, or a busy machine, must not make a
 * working copy seem quiet.
 *
 * @param gapsMs the latest pauses between its reports
 */
record ReportPace(long lastAtMs, List<Long> gapsMs) {
  private static final long LEAST_PATIENCE_MS = 3_000;

  /** A longer pause is an outage, and says nothing about the pace. */
  private static final long LONGEST_GAP_MS = 10_000;

  private static final int GAPS = 5;

  static ReportPace first(long nowMs) {
    return new ReportPace(nowMs, List.of());
  }

  ReportPace next(long nowMs) {
    long gap = nowMs - lastAtMs;
    return new ReportPace(
        nowMs,
        gap > LONGEST_GAP_MS
            ? gapsMs
            : Stream.concat(Stream.of(gap), gapsMs.stream()).limit(GAPS).toList());
  }

  /** For how long after its last report the copy counts as active. */
  long patienceMs() {
    return gapsMs.stream()
        .map(gap -> Math.max(LEAST_PATIENCE_MS, 2 * gap))
        .max(Long::compare)
        .orElse(LONGEST_GAP_MS);
  }
}
