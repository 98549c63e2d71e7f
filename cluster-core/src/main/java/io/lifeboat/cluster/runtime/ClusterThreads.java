package io.lifeboat.cluster.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of a cluster that belong to no node. */
final class ClusterThreads {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterThreads.class);

  private final List<Thread> started = new CopyOnWriteArrayList<>();

  /** Carries out commands, faults and repairs. */
  final ScheduledThreadPoolExecutor conductor = createExecutor("cluster-conductor");

  final ScheduledThreadPoolExecutor workload = createExecutor("workload");

  /** Delivers delayed messages. */
  final ScheduledThreadPoolExecutor network = createExecutor("network-timer");

  /** Compares copies of the replicas' states. */
  final ScheduledThreadPoolExecutor copies = createExecutor("cluster-copies");

  final ScheduledThreadPoolExecutor backups = createExecutor("cluster-backups");

  private final long originNanos = System.nanoTime();

  private ScheduledThreadPoolExecutor createExecutor(String name) {
    ThreadFactory factory =
        task -> {
          Thread thread = Thread.ofPlatform().name(name).daemon(true).unstarted(task);
          started.add(thread);
          return thread;
        };
    ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, factory);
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
    repeat(System.nanoTime() + period - elapsed % period, period, task);
  }

  /** Runs that were missed, as while the machine slept, are left out. */
  private void repeat(long dueNanos, long periodNanos, Runnable task) {
    conductor.schedule(
        () -> {
          try {
            task.run();
          } catch (RuntimeException e) {
            LOG.error("A periodic task failed and is tried again", e);
          }
          if (!conductor.isShutdown()) {
            long missed = (System.nanoTime() - dueNanos) / periodNanos;
            repeat(dueNanos + (missed + 1) * periodNanos, periodNanos, task);
          }
        },
        dueNanos - System.nanoTime(),
        TimeUnit.NANOSECONDS);
  }

  /**
   * Interrupts all threads and waits until they have ended, except for the calling one. A backup
   * that is being written has no name yet, so it does not count.
   */
  void stopAndJoin(long limitMs) {
    List.of(conductor, workload, network, copies, backups)
        .forEach(ScheduledThreadPoolExecutor::shutdownNow);
    // A caller that is one of these threads has just interrupted itself.
    boolean interrupted = started.remove(Thread.currentThread()) && Thread.interrupted();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    try {
      // An executor counts as terminated before its thread has ended.
      for (Thread thread : started) {
        TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        if (thread.isAlive()) {
          LOG.warn("The thread {} did not end in time", thread.getName());
        }
      }
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
