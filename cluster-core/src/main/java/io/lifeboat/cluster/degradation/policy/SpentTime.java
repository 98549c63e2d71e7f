package io.lifeboat.cluster.degradation.policy;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time that a piece of work has used since it started. If the JVM cannot measure processor
 * time, elapsed time counts. Pauses for garbage collection never count. Thread-safe if its clocks
 * are.
 */
public final class SpentTime {
  private final TimeLimit limit;
  private final LongSupplier cpu;
  private final LongSupplier wall;
  private final long cpuStart;
  private final long wallStart;

  /**
   * Starts measuring.
   *
   * @param cpu processor time in nanoseconds, negative where it is not known
   * @param wall elapsed time in nanoseconds, from an arbitrary origin
   */
  public SpentTime(TimeLimit limit, LongSupplier cpu, LongSupplier wall) {
    this.limit = limit;
    this.cpu = cpu;
    this.wall = wall;
    this.cpuStart = cpu.getAsLong();
    this.wallStart = wall.getAsLong();
  }

  /** Measures the calling thread from now on. Other threads may read it. */
  public static SpentTime ofThisThread(TimeLimit limit) {
    Thread thread = Thread.currentThread();
    return new SpentTime(limit, () -> ProcessorTime.of(thread), RunningTime::nanos);
  }

  /** Measures the decisions of a policy, on whatever thread they run. */
  public static SpentTime of(TimeLimit limit, Policy policy) {
    return new SpentTime(limit, policy::cpuNanos, RunningTime::nanos);
  }

  public boolean isOver() {
    return excess().isPresent();
  }

  /** The limit that was exceeded, in words; empty when there is none. */
  public Optional<String> excess() {
    long gone = wall.getAsLong() - wallStart;
    // A thread's processor time never exceeds the elapsed time, which is cheaper to read.
    if (gone <= TimeUnit.MILLISECONDS.toNanos(limit.cpuMillis())) {
      return Optional.empty();
    }
    if (gone > TimeUnit.MILLISECONDS.toNanos(limit.wallMillis())) {
      return Optional.of("longer than " + limit.wallMillis() + " ms");
    }
    if (cpuStart < 0) {
      return Optional.of("longer than " + limit.cpuMillis() + " ms");
    }
    return cpu.getAsLong() - cpuStart > TimeUnit.MILLISECONDS.toNanos(limit.cpuMillis())
        ? Optional.of("more than " + limit.cpuMillis() + " ms of processor time")
        : Optional.empty();
  }
}
