package io.lifeboat.cluster.scenario;

import java.util.DoubleSummaryStatistics;
import java.util.function.DoubleSupplier;

/**
 * Tells a cluster that is too slow for its load on this machine from one that is stuck. A scheduler
 * favours sleeping threads, so they may wake on time while the nodes starve.
 */
final class CapacityWatch {
  private static final long PERIOD_MS = 500;
  private static final double SATURATED = 0.95;

  /** A cluster that has advanced within this time still works. */
  private static final long PROGRESS_MS = 2_000;

  private final DoubleSupplier cpuLoad;
  private final DoubleSummaryStatistics samples = new DoubleSummaryStatistics();
  private long sampledMs;
  private long lastIndex;
  private long advancedMs = -PROGRESS_MS;
  private boolean wasDiskSlow;

  /**
   * @param cpuLoad the share of all processors that was used lately; negative if it is not known
   */
  CapacityWatch(DoubleSupplier cpuLoad) {
    this.cpuLoad = cpuLoad;
  }

  /**
   * @param index the index that the recovery waits for to advance; 0 if there is none
   */
  void observe(long nowMs, long index, boolean isDiskSlow) {
    wasDiskSlow |= isDiskSlow;
    if (nowMs - sampledMs >= PERIOD_MS) {
      sampledMs = nowMs;
      double load = cpuLoad.getAsDouble();
      if (load >= 0) {
        samples.accept(load);
      }
    }
    advancedMs = lastIndex > 0 && index > lastIndex ? nowMs : advancedMs;
    lastIndex = index;
  }

  boolean isTooSlow(long nowMs) {
    return nowMs - advancedMs < PROGRESS_MS && (wasDiskSlow || samples.getAverage() >= SATURATED);
  }
}
