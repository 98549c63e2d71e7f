package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import java.util.concurrent.TimeUnit;

/**
 * Notices that the machine may have paused. The store can run before the fact that reports the
 * pause has arrived, and must not let that time pass for alarms. Use it on one thread only.
 */
final class WakeDetector {
  private static final long SLEEP_NANOS =
      TimeUnit.MILLISECONDS.toNanos(Fact.MachinePaused.SLEEP_MS);

  /** A wait that ends this much too late suggests a pause. */
  private static final long LATE_NANOS = 50_000_000;

  /** How long the fact may take. */
  private static final long GRACE_NANOS = 200_000_000;

  private long lastNanos;
  private long suspectGapNanos = SLEEP_NANOS;
  private long wakingUntilNanos;

  WakeDetector(long nowNanos) {
    this.lastNanos = nowNanos;
    this.wakingUntilNanos = nowNanos;
  }

  /** Returns how long to wait, which is longer than wanted while the fact may still come. */
  long planWait(long wantedNanos) {
    long wait = Math.max(wantedNanos, wakingUntilNanos - lastNanos);
    suspectGapNanos = Math.min(wait, SLEEP_NANOS - LATE_NANOS) + LATE_NANOS;
    return wait;
  }

  /** Whether a gap between two calls has just ended that was longer than planned, or very long. */
  boolean isWaking(long nowNanos) {
    if (nowNanos - lastNanos >= suspectGapNanos) {
      wakingUntilNanos = nowNanos + GRACE_NANOS;
    }
    lastNanos = nowNanos;
    return wakingUntilNanos - nowNanos > 0;
  }
}
