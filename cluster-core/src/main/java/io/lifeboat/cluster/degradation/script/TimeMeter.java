package io.lifeboat.cluster.degradation.script;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time that a piece of work has used, without the stalls of the machine.
 *
 * <p>No clock can be trusted across a stall: a virtual machine even charges it to the processor
 * time of the thread that was running. So the time is sampled, and the interval between two samples
 * counts as one short step at most. Work that runs on is seen in many samples, a stall of any
 * length in one. If the JVM cannot measure processor time, elapsed time counts. Used by one thread
 * at a time.
 */
final class TimeMeter {
  /** Processor time is expensive to read, so samples are at least this far apart. */
  private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final TimeLimit limit;
  private final LongSupplier cpu;
  private final LongSupplier wall;
  private long lastCpu;
  private long lastWall;
  private long cpuNanos;
  private long wallNanos;

  /**
   * Starts measuring.
   *
   * @param cpu processor time in nanoseconds, negative where it is not known
   * @param wall elapsed time in nanoseconds, from an arbitrary origin
   */
  TimeMeter(TimeLimit limit, LongSupplier cpu, LongSupplier wall) {
    this.limit = limit;
    this.cpu = cpu;
    this.wall = wall;
    this.lastCpu = cpu.getAsLong();
    this.lastWall = wall.getAsLong();
  }

  /** Measures a thread from now on. */
  static TimeMeter of(Thread thread, TimeLimit limit) {
    return new TimeMeter(limit, () -> ProcessorTime.of(thread), System::nanoTime);
  }

  /** Takes a sample, and returns the limit that was exceeded, in words; empty if there is none. */
  Optional<String> exceededLimit() {
    sample();
    if (cpuNanos > TimeUnit.MILLISECONDS.toNanos(limit.cpuMillis())) {
      return Optional.of("more than " + limit.cpuMillis() + " ms of processor time");
    }
    return wallNanos > TimeUnit.MILLISECONDS.toNanos(limit.wallMillis())
        ? Optional.of("longer than " + limit.wallMillis() + " ms")
        : Optional.empty();
  }

  private void sample() {
    long wallNow = wall.getAsLong();
    if (wallNow - lastWall < MIN_INTERVAL_NANOS) {
      return;
    }
    long cpuNow = cpu.getAsLong();
    long step = TimeUnit.MILLISECONDS.toNanos(limit.stepMillis());
    long elapsed = Math.min(wallNow - lastWall, step);
    wallNanos += elapsed;
    cpuNanos += cpuNow < 0 ? elapsed : Math.min(cpuNow - lastCpu, step);
    lastWall = wallNow;
    lastCpu = cpuNow;
  }
}
