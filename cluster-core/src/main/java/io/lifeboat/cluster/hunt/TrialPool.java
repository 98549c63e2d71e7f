package io.lifeboat.cluster.hunt;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs several plans at once. A run mostly waits for timers, so more are started while the
 * processors have time left. Use it from one thread.
 */
final class TrialPool implements AutoCloseable {
  /** This many runs are in progress even on a busy machine. */
  private static final int LEAST = 4;

  private static final long CLOSE_LIMIT_S = 35;

  /** Runs one plan on the calling thread. */
  interface Runner {
    /**
     * Runs the plan.
     *
     * @param whole false to end the run at the first broken check
     */
    Trial run(Plan plan, boolean whole) throws IOException, InterruptedException;
  }

  private final Runner runner;
  private final int maxTrials;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("hunt-", 1).daemon().factory());
  private final ExecutorCompletionService<Trial> trials;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("hunt-timer").daemon().factory());
  private final BooleanSupplier headroom;
  private int running;

  /**
   * @param maxTrials how many runs may be in progress on an idle machine
   * @param headroom whether the machine has time for one more
   */
  TrialPool(Runner runner, int maxTrials, BooleanSupplier headroom) {
    this.runner = runner;
    this.maxTrials = maxTrials;
    BlockingQueue<Future<Trial>> ended = new LinkedBlockingQueue<>(maxTrials);
    this.trials = new ExecutorCompletionService<>(threads, ended);
    this.headroom = headroom;
  }

  /** Whether a run may start now. The answer is meant for one run. */
  boolean hasCapacity() {
    return running < maxTrials && (running < LEAST || headroom.getAsBoolean());
  }

  boolean isEmpty() {
    return running == 0;
  }

  int runningCount() {
    return running;
  }

  /**
   * Starts a run. Call it only while the pool {@linkplain #hasCapacity has room}.
   *
   * @param limitMs after this time the run is given up, and has no symptoms
   */
  void start(Plan plan, boolean whole, long limitMs) {
    running++;
    trials.submit(() -> run(plan, whole, limitMs));
  }

  private Trial run(Plan plan, boolean whole, long limitMs) throws IOException {
    Thread thread = Thread.currentThread();
    Future<?> alarm = timer.schedule(thread::interrupt, limitMs, TimeUnit.MILLISECONDS);
    try {
      return runner.run(plan, whole);
    } catch (InterruptedException e) {
      thread.interrupt();
      return Trial.timedOut(plan);
    } finally {
      alarm.cancel(false);
    }
  }

  /** The next run that ends within this time, or null. */
  @Nullable Trial next(long limitMs) throws IOException, InterruptedException {
    Future<Trial> ended = trials.poll(limitMs, TimeUnit.MILLISECONDS);
    if (ended == null) {
      return null;
    }
    running--;
    try {
      return ended.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw new IOException(failure.getMessage(), e);
      }
      throw new IllegalStateException("A run of the hunt failed", e);
    }
  }

  /** Ends the runs in progress, and waits until their clusters are closed. */
  @Override
  public void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    boolean interrupted = Thread.interrupted();
    try {
      threads.awaitTermination(CLOSE_LIMIT_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
