package io.lifeboat.cluster.environment;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.StampedLock;
import java.util.function.LongSupplier;

/**
 * The machine's clock, slowed down or stopped on request. It also waits for a thread that is due,
 * but that the operating system does not let run. Thread-safe.
 */
final class PausableClock {
  /** How late a thread may be before the clock waits. The timers of Windows tick every 16 ms. */
  private static final long SLACK_NANOS = 20_000_000;

  private final StampedLock lock = new StampedLock();
  private final LongSupplier earliestDue;
  private long baseMachineNanos = System.nanoTime();
  private long baseNanos = baseMachineNanos;

  /** Up to this time, no thread can be late by more than the slack. */
  private long limitNanos;

  private volatile int percent = ClockControl.FULL_SPEED;
  private volatile boolean isPaused;
  private final AtomicLong waitedNanos = new AtomicLong();

  /**
   * @param earliestDue when the first waiting thread should go on; it must take no lock
   * @param waitsForThreads false for a clock that only the machine moves
   */
  PausableClock(LongSupplier earliestDue, boolean waitsForThreads) {
    this.earliestDue = earliestDue;
    this.limitNanos = waitsForThreads ? baseNanos : Waiter.NEVER;
  }

  /** A reading that overlaps a change is repeated, or it could be later than the next one. */
  long nanoTime() {
    long stamp = lock.tryOptimisticRead();
    long now = at(System.nanoTime());
    return now <= limitNanos && lock.validate(stamp) ? now : change(() -> {});
  }

  private long at(long machineNanos) {
    long elapsed = isPaused ? 0 : machineNanos - baseMachineNanos;
    return baseNanos
        + (percent == ClockControl.FULL_SPEED
            ? elapsed
            : elapsed * percent / ClockControl.FULL_SPEED);
  }

  /** Brings the clock up to date, changes it, and returns its time. */
  private long change(Runnable change) {
    long stamp = lock.writeLock();
    try {
      long machineNanos = System.nanoTime();
      baseNanos = at(machineNanos);
      baseMachineNanos = machineNanos;
      if (baseNanos > limitNanos) {
        waitForLateThread();
      }
      change.run();
      return baseNanos;
    } finally {
      lock.unlockWrite(stamp);
    }
  }

  private void waitForLateThread() {
    limitNanos = Math.max(limitNanos, Math.min(baseNanos, earliestDue.getAsLong()) + SLACK_NANOS);
    if (baseNanos > limitNanos) {
      waitedNanos.addAndGet(baseNanos - limitNanos);
      baseNanos = limitNanos;
    }
  }

  /** How long it takes on the machine until this clock shows that time, if nothing changes. */
  long machineNanosUntil(long nanos) {
    long left = nanos == Waiter.NEVER ? Waiter.NEVER : nanos - nanoTime();
    if (left <= 0) {
      return 0;
    }
    return isPaused || left > Waiter.NEVER / ClockControl.FULL_SPEED
        ? Waiter.NEVER
        : left * ClockControl.FULL_SPEED / percent;
  }

  void setPaused(boolean paused) {
    change(() -> isPaused = paused);
  }

  void setSpeed(int nextPercent) {
    change(() -> percent = nextPercent);
  }

  /** Moves a paused clock to the first thread that waits for it, but no further than this. */
  void advance(long mostNanos) {
    change(() -> {
      if (isPaused) {
        baseNanos = Math.clamp(earliestDue.getAsLong(), baseNanos, baseNanos + mostNanos);
        limitNanos = Math.max(limitNanos, baseNanos);
      }
    });
  }

  long waitedNanos() {
    return waitedNanos.get();
  }
}
