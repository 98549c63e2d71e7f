package io.lifeboat.cluster.concurrent;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Lets threads wait for a condition on a state that another thread changes. */
public final class ChangeSignal {
  /** Call after each change. */
  public synchronized void signal() {
    notifyAll();
  }

  /**
   * Returns when the condition holds or the limit has passed. An interrupt ends the wait, and stays
   * set.
   */
  public synchronized void await(BooleanSupplier condition, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    try {
      while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
