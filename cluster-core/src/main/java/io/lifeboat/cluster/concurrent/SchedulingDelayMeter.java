package io.lifeboat.cluster.concurrent;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the scheduling delay of threads on this machine. A thread asks to be woken at a steady
 * rate, and the delays are added up. On an overloaded machine, long times say little about the
 * cluster.
 */
public final class SchedulingDelayMeter implements AutoCloseable {
  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Timers are not exact, so shorter delays do not count. */
  private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** The machine counts as overloaded if threads were late for this part of the time, or more. */
  private static final int OVERLOAD_DIVISOR = 10;

  private final AtomicLong lateNanos = new AtomicLong();
  private final SerialExecutor thread;

  SchedulingDelayMeter(Environment environment) {
    this.thread = environment.newExecutor("processor-wait");
  }

  /** Starts measuring. */
  public static SchedulingDelayMeter start(Environment environment) {
    SchedulingDelayMeter meter = new SchedulingDelayMeter(environment);
    meter.measure();
    return meter;
  }

  private void measure() {
    long due = thread.environment().nanoTime() + PERIOD_NANOS;
    thread.schedule(
        () -> {
          recordDelay(thread.environment().nanoTime() - due);
          measure();
        },
        PERIOD_NANOS,
        TimeUnit.NANOSECONDS);
  }

  /** Adds the delay of a thread. */
  void recordDelay(long late) {
    if (late > SLACK_NANOS) {
      lateNanos.addAndGet(late);
    }
  }

  /** The sum of all delays so far. */
  public long totalMs() {
    return TimeUnit.NANOSECONDS.toMillis(lateNanos.get());
  }

  /** Whether these delays make the timeout of a wait meaningless. */
  public static boolean isOverloaded(long lateMs, long waitedMs) {
    return lateMs > 0 && lateMs * OVERLOAD_DIVISOR >= waitedMs;
  }

  /** The sentence for a verdict that an overloaded machine prevents. */
  public static String describeOverload(long lateMs) {
    return "But this machine was too busy for reliable timing: threads ran a total of "
        + lateMs
        + " ms late.";
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
