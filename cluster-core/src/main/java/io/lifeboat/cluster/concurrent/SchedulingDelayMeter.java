package io.lifeboat.cluster.concurrent;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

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
  private volatile boolean closed;

  /** Starts measuring. */
  public static SchedulingDelayMeter start() {
    SchedulingDelayMeter meter = new SchedulingDelayMeter();
    Thread.ofPlatform().name("processor-wait").daemon(true).start(meter::measure);
    return meter;
  }

  private void measure() {
    while (!closed) {
      long due = System.nanoTime() + PERIOD_NANOS;
      for (long left = PERIOD_NANOS; left > 0 && !closed; left = due - System.nanoTime()) {
        LockSupport.parkNanos(this, left);
      }
      recordDelay(System.nanoTime() - due);
    }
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
    closed = true;
  }
}
