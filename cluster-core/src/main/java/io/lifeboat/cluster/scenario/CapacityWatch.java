package io.lifeboat.cluster.scenario;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.DoubleSummaryStatistics;
import java.util.function.DoubleSupplier;

/**
 * Tells a cluster that is too slow for its load on this machine from one that is stuck. A scheduler
 * favours sleeping threads, so they may wake on time while the nodes starve.
 */
final class CapacityWatch {
  private static final long PERIOD_MS = 500;
  private static final double SATURATED = 0.95;

  /** A cluster that has committed an entry within this time still works. */
  private static final long PROGRESS_MS = 2_000;

  private final DoubleSupplier cpuLoad;
  private final DoubleSummaryStatistics samples = new DoubleSummaryStatistics();
  private long sampledMs;
  private long commitIndex;
  private long committedMs = -PROGRESS_MS;

  /**
   * @param cpuLoad the share of all processors that was used lately; negative if it is not known
   */
  CapacityWatch(DoubleSupplier cpuLoad) {
    this.cpuLoad = cpuLoad;
  }

  static CapacityWatch ofThisMachine() {
    return new CapacityWatch(
        () -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad());
  }

  /**
   * @param committed the leader's commit index, or 0 without a leader
   */
  void observe(long nowMs, long committed) {
    if (nowMs - sampledMs >= PERIOD_MS) {
      sampledMs = nowMs;
      samples.accept(cpuLoad.getAsDouble());
    }
    if (committed > commitIndex) {
      committedMs = commitIndex == 0 ? committedMs : nowMs;
      commitIndex = committed;
    }
  }

  boolean isTooSlow(long nowMs) {
    return nowMs - committedMs < PROGRESS_MS && samples.getAverage() >= SATURATED;
  }
}
