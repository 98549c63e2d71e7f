package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.environment.SerialExecutor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads of a cluster that belong to no node. */
final class ClusterThreads {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterThreads.class);

  final Environment environment;

  /** Carries out commands, faults and repairs. */
  final SerialExecutor conductor;

  final SerialExecutor workload;

  /** Delivers delayed messages. */
  final SerialExecutor network;

  /** Compares copies of the replicas' states. */
  final SerialExecutor copies;

  final SerialExecutor backups;
  private final long originNanos;

  ClusterThreads(Environment environment) {
    this.environment = environment;
    this.conductor = environment.newExecutor("cluster-conductor");
    this.workload = environment.newExecutor("workload");
    this.network = environment.newExecutor("network-timer");
    this.copies = environment.newExecutor("cluster-copies");
    this.backups = environment.newExecutor("cluster-backups");
    this.originNanos = environment.nanoTime();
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
    long elapsed = environment.nanoTime() - originNanos + TimeUnit.MILLISECONDS.toNanos(earlyMs);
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

  /**
   * Interrupts all threads and waits until they have ended, except for the calling one. A backup
   * that is being written has no name yet, so it does not count.
   */
  void stopAndJoin(long limitMs) {
    List<SerialExecutor> all = List.of(conductor, workload, network, copies, backups);
    all.forEach(SerialExecutor::shutdownNow);
    long deadline = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMs);
    for (SerialExecutor each : all) {
      if (!each.awaitEnd(Duration.ofNanos(deadline - environment.nanoTime()))) {
        LOG.warn("The thread {} did not end in time", each);
      }
    }
  }
}
