package io.lifeboat.console.application.policy;

import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Runs an action once a series of events has paused. Only one timer runs at a time. */
final class Debouncer {
  private final long quietMs;
  private final LongSupplier nanoTime;
  private final BiConsumer<Long, Runnable> timer;
  private final Runnable action;
  private boolean isScheduled;
  private long lastTriggerNanos;

  /**
   * Creates an idle debouncer.
   *
   * @param nanoTime the clock
   * @param timer runs a task on this thread after some milliseconds
   */
  Debouncer(
      long quietMs, LongSupplier nanoTime, BiConsumer<Long, Runnable> timer, Runnable action) {
    this.quietMs = quietMs;
    this.nanoTime = nanoTime;
    this.timer = timer;
    this.action = action;
  }

  /** Reports an event. */
  void touch() {
    lastTriggerNanos = nanoTime.getAsLong();
    if (!isScheduled) {
      isScheduled = true;
      timer.accept(quietMs, this::onTimer);
    }
  }

  private void onTimer() {
    long left = quietMs - TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - lastTriggerNanos);
    if (left > 0) {
      timer.accept(left, this::onTimer);
    } else {
      isScheduled = false;
      action.run();
    }
  }
}
