package io.lifeboat.cluster.scenario;

import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the steps of scenarios, drills and demonstrations at their times. A step that is not ready
 * is tried again every 20 ms. Tasks for the same time run in the order in which they were
 * scheduled.
 *
 * <p>It has no clock and no thread: its owner passes the time, with any origin, and the tasks run
 * on the owner's thread. Any thread may schedule a task.
 */
public final class StepScheduler {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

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
  public interface Readiness {
    /**
     * Whether the step can run now.
     *
     * @param waitedMs how long ago the step was due, so that it can give up waiting
     */
    boolean isReady(long waitedMs);
  }

  public void schedule(long atNanos, Runnable action) {
    tasks.add(new Task(atNanos, taskNumber.incrementAndGet(), action));
  }

  /** Runs a step at this time, or as soon afterwards as it is ready. */
  public void scheduleWhen(long atNanos, Readiness readiness, Runnable step) {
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

  /** Runs everything that is due, including what those tasks schedule up to this time. */
  public void runDue(long nowNanos) {
    while (isDue(nowNanos)) {
      runNext();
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

  public boolean isEmpty() {
    return tasks.isEmpty();
  }

  /** Drops all tasks. */
  public void clear() {
    tasks.clear();
  }
}
