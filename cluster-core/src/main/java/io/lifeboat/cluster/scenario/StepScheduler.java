package io.lifeboat.cluster.scenario;

import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the tasks that a scenario's steps leave for later, such as the start after a restart's
 * pause. A task that is not ready is tried again every 20 ms. Tasks for the same time run in the
 * order in which they were scheduled.
 *
 * <p>Its owner passes the time, and the tasks run on the owner's thread. Any thread may schedule a
 * task.
 */
final class StepScheduler {
  static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Queue<Task> tasks = new PriorityBlockingQueue<>();
  private final AtomicLong taskNumber = new AtomicLong();

  private record Task(long atNanos, long number, Runnable action) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
      int byTime = Long.compare(atNanos - other.atNanos, 0);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  /** Decides whether a step can run. */
  @FunctionalInterface
  interface Readiness {
    /**
     * Whether the step can run now.
     *
     * @param waitedMs how long ago the step was due, so that it can give up waiting
     */
    boolean isReady(long waitedMs);
  }

  void schedule(long atNanos, Runnable action) {
    tasks.add(new Task(atNanos, taskNumber.incrementAndGet(), action));
  }

  /** Runs a step at this time, or as soon afterwards as it is ready. */
  void scheduleWhen(long atNanos, Readiness readiness, Runnable step) {
    schedule(atNanos, () -> runWhen(atNanos, readiness, step));
  }

  /** Runs a step that is due now within this call, or later if it is not ready. */
  void runWhen(long nowNanos, Readiness readiness, Runnable step) {
    attempt(nowNanos, 0, readiness, step);
  }

  private void attempt(long dueNanos, long waitedNanos, Readiness readiness, Runnable step) {
    if (readiness.isReady(TimeUnit.NANOSECONDS.toMillis(waitedNanos))) {
      step.run();
    } else {
      long retryNanos = waitedNanos + RETRY_NANOS;
      schedule(dueNanos + retryNanos, () -> attempt(dueNanos, retryNanos, readiness, step));
    }
  }

  boolean isDue(long nowNanos) {
    Task next = tasks.peek();
    return next != null && next.atNanos - nowNanos <= 0;
  }

  /** Runs the earliest task. */
  void runNext() {
    tasks.remove().action.run();
  }

  /** The time of the earliest task. */
  OptionalLong nextNanos() {
    Task next = tasks.peek();
    return next == null ? OptionalLong.empty() : OptionalLong.of(next.atNanos);
  }

  boolean isEmpty() {
    return tasks.isEmpty();
  }
}
