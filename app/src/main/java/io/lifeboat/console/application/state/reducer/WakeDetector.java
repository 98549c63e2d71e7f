package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import java.util.concurrent.TimeUnit;

/**
 * Notices that the machine may have slept. The store can run before the fact that reports the sleep
 * has arrived, and must not let that time pass for alarms. Use it on one thread only.
 */
final class WakeDetector {
  private static final long SLEEP_NANOS =
      TimeUnit.MILLISECONDS.toNanos(Fact.MachinePaused.SLEEP_MS);

  private final long graceNanos;
  private long lastNanos;
  private long wakingUntilNanos;

  /**
   * @param graceNanos how long the fact may take
   */
  WakeDetector(long nowNanos, long graceNanos) {
    this.graceNanos = graceNanos;
    this.lastNanos = nowNanos;
    this.wakingUntilNanos = nowNanos;
  }

  /** Whether a long gap between two calls has just ended. */
  boolean isWaking(long nowNanos) {
    if (nowNanos - lastNanos >= SLEEP_NANOS) {
      wakingUntilNanos = nowNanos + graceNanos;
    }
    lastNanos = nowNanos;
    return remainingNanos(nowNanos) > 0;
  }

  long remainingNanos(long nowNanos) {
    return Math.max(0, wakingUntilNanos - nowNanos);
  }
}
