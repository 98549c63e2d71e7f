package io.lifeboat.cluster.environment;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** A thread that waits on a real environment's clock, and the time at which it should go on. */
final class Waiter {
  static final long NEVER = Long.MAX_VALUE;

  final Thread thread;

  private final PausableClock clock;
  private final AtomicLong wakings;
  private final Runnable endWait;
  private volatile boolean isResting;
  private volatile long dueNanos = NEVER;
  private volatile long wokenNanos = NEVER;

  /** A wait of at most this long on the machine's clock. It may end early. */
  interface Wait<E extends Exception> {
    void run(long machineNanos) throws E;
  }

  /**
   * @param wakings counts the ends of the waits of all threads
   * @param endWait ends a wait that unparking the thread does not end
   */
  Waiter(Thread thread, PausableClock clock, AtomicLong wakings, Runnable endWait) {
    this.thread = thread;
    this.clock = clock;
    this.wakings = wakings;
    this.endWait = endWait;
  }

  /** Parks this waiter's thread until it is due or woken. It may return early. */
  void park(LongSupplier due) {
    this.<RuntimeException>rest(due, nanos -> LockSupport.parkNanos(this, nanos));
  }

  /**
   * Waits on this waiter's thread.
   *
   * @param due must take into account whatever came before a call of {@link #wake}
   */
  <E extends Exception> void rest(LongSupplier due, Wait<E> wait) throws E {
    wokenNanos = NEVER;
    dueNanos = due.getAsLong();
    isResting = true;
    try {
      wait.run(clock.machineNanosUntil(dueNanos()));
    } finally {
      isResting = false;
      wakings.incrementAndGet();
    }
  }

  void wake() {
    if (wokenNanos == NEVER) {
      wokenNanos = clock.nanoTime();
    }
    LockSupport.unpark(thread);
    endWait.run();
  }

  /** When it should go on; never while it runs. */
  long dueNanos() {
    return isResting ? Math.min(dueNanos, wokenNanos) : NEVER;
  }

  boolean isIdleAt(long nanos) {
    return isResting && Math.min(dueNanos, wokenNanos) > nanos;
  }
}
