package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.environment.Environment;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Whether the machine has time for one more cluster. Clusters that starve hold one election after
 * the other and so need ever more time, which is why it admits them one by one. Not thread-safe.
 */
final class CpuHeadroom implements BooleanSupplier {
  /** Long enough for the cluster that was admitted last to show in the load. */
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final double MAX_LOAD = 0.85;

  private final DoubleSupplier load;
  private final LongSupplier nanoTime;
  private long measuredNanos;
  private double smoothed;

  /**
   * @param load the share of all processors that was used since the last call; negative if the
   *     system does not report it
   */
  CpuHeadroom(DoubleSupplier load, LongSupplier nanoTime) {
    this.load = load;
    this.nanoTime = nanoTime;
    this.measuredNanos = nanoTime.getAsLong();
    this.smoothed = 1;
  }

  static CpuHeadroom ofThisMachine() {
    return new CpuHeadroom(Environment.system().resources()::cpuLoad, System::nanoTime);
  }

  /** True at most once in a period. */
  @Override
  public boolean getAsBoolean() {
    long now = nanoTime.getAsLong();
    if (now - measuredNanos < PERIOD_NANOS) {
      return false;
    }
    measuredNanos = now;
    double used = load.getAsDouble();
    smoothed = (smoothed + (used >= 0 ? used : 1)) / 2;
    return smoothed < MAX_LOAD;
  }
}
