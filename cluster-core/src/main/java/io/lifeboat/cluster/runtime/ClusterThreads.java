package io.lifeboat.cluster.runtime;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of a cluster that belong to no node. */
final class ClusterThreads {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterThreads.class);

  /** Carries out commands, faults and repairs. */
  final ScheduledThreadPoolExecutor conductor = createExecutor("cluster-conductor");

  final ScheduledThreadPoolExecutor workload = createExecutor("workload");

  /** Delivers delayed messages. */
  final ScheduledThreadPoolExecutor network = createExecutor("network-timer");

  /** Compares copies of the replicas' states. */
  final ScheduledThreadPoolExecutor copies = createExecutor("cluster-copies");

  final ScheduledThreadPoolExecutor backups = createExecutor("cluster-backups");

  private final long originNanos = System.nanoTime();

  private static ScheduledThreadPoolExecutor createExecutor(String name) {
    ScheduledThreadPoolExecutor executor =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name(name).daemon(true).factory());
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return executor;
  }

  /**
   * Runs a task regularly on the conductor's thread; an error does not end it. All periods count
   * from the same moment, so tasks that are due together wake the thread once.
   */
  void scheduleEvery(long periodMs, Runnable task) {
    scheduleEvery(periodMs, 0, task);
  }

  /**
   * Runs a task like {@link #scheduleEvery(long, Runnable)}, but this long before each period ends.
   */
  void scheduleEvery(long periodMs, long earlyMs, Runnable task) {
    long period = TimeUnit.MILLISECONDS.toNanos(periodMs);
    long elapsed = System.nanoTime() - originNanos + TimeUnit.MILLISECONDS.toNanos(earlyMs);
    conductor.scheduleAtFixedRate(
        () -> {
          try {
            task.run();
          } catch (RuntimeException e) {
            LOG.error("A periodic task failed and is tried again", e);
          }
        },
        period - elapsed % period,
        period,
        TimeUnit.NANOSECONDS);
  }

  /** Stops a backup that is being written. It has no name yet, so it does not count. */
  void stopBackupThread(long limitMs) {
    copies.shutdownNow();
    backups.shutdownNow();
    try {
      if (!copies.awaitTermination(limitMs, TimeUnit.MILLISECONDS)
          || !backups.awaitTermination(limitMs, TimeUnit.MILLISECONDS)) {
        LOG.warn("Copying replicas' states did not end in time");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
