package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.datadir.DataDirectory;
import io.lifeboat.cluster.degradation.control.DegradationController;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.NodeHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a cluster, samples it regularly, and closes it. Commands, faults and repairs are carried
 * out on its thread, {@code cluster-conductor}. Slow work, such as opening a log or a transfer,
 * runs on another thread and posts its result back as a task.
 */
final class ClusterConductor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterConductor.class);
  private static final long LEVELS_MS = 100;
  private static final long AVAILABILITY_MS = 50;
  private static final long FIGURES_MS = 250;

  /**
   * A batch of the load is answered within its period of figures, and meets no sample of levels.
   */
  private static final long BATCH_BEFORE_FIGURES_MS = 40;

  /** Just before a batch, all replicas have applied the previous one and show the same digest. */
  private static final long DIGESTS_BEFORE_FIGURES_MS = 100;

  private static final long DIGESTS_MS = 500;
  private static final long HISTORY_MS = 1_000;
  private static final long CARE_MS = 250;
  private static final long COMPARISON_MS = 250;
  private static final long BACKUPS_MS = 1_000;
  private static final long CLOSE_TIMEOUT_MS = 15_000;

  private final ClusterConfig config;
  private final ClusterThreads threads = new ClusterThreads();
  private final ClusterComponents parts;
  private final CommandInbox inbox;

  ClusterConductor(ClusterConfig config, FactSink facts, DataDirectory data) throws IOException {
    this.config = config;
    parts = new ClusterComponents(config, facts, data, threads);
    inbox =
        new CommandInbox(
            threads.conductor,
            parts.handlers,
            parts.processes,
            parts.faults,
            parts.gateway,
            parts.idleMode);
  }

  /** Starts every node and the load; completes when every node has joined. */
  CompletableFuture<Void> startAll() {
    CompletableFuture<Void> all = new CompletableFuture<>();
    threads.conductor.execute(
        () -> {
          try {
            parts.security.setEnabled(config.tolerance().isSecure());
            parts.context.data.storeTolerance(config.tolerance());
            if (parts.context.data.hasBackupSchedule()) {
              parts.switchesOn.add(SwitchName.SCHEDULED_BACKUP);
            }
          } catch (IOException e) {
            all.completeExceptionally(e);
            return;
          }
          CompletableFuture<?>[] starting =
              parts.context.nodeHandles().stream()
                  .map(
                      handle ->
                          parts
                              .processes
                              .start(handle, null)
                              .exceptionally(NodeProcesses::ignoreIfSuperseded))
                  .toArray(CompletableFuture[]::new);
          threads.scheduleEvery(LEVELS_MS, parts.idleMode.throttled(parts.sampler::sampleLevels));
          threads.scheduleEvery(
              LEVELS_MS, parts.idleMode.whileThrottled(parts.sampler::sampleContacts));
          threads.scheduleEvery(AVAILABILITY_MS, parts.gateway::checkAvailability);
          threads.scheduleEvery(AVAILABILITY_MS, parts.idleMode.throttled(parts.gateway::expire));
          threads.scheduleEvery(FIGURES_MS, parts.idleMode::check);
          threads.scheduleEvery(FIGURES_MS, BATCH_BEFORE_FIGURES_MS, parts.workload::sendBatch);
          threads.scheduleEvery(
              DegradationController.TICK_MS, parts.idleMode.throttled(parts.degradation::tick));
          threads.scheduleEvery(FIGURES_MS, parts.sampler::sampleMetrics);
          threads.scheduleEvery(HISTORY_MS, parts.judge::report);
          threads.scheduleEvery(
              DIGESTS_MS, DIGESTS_BEFORE_FIGURES_MS, parts.sampler::sampleDigests);
          threads.scheduleEvery(DIGESTS_MS, DIGESTS_BEFORE_FIGURES_MS, parts.values::sample);
          if (parts.context.engine.has(Engine.Capability.JOURNAL)
              && config.hosting().placement() != Placement.HOSTS) {
            // Without a journal, a node that cannot write stops, and reports why.
            threads.scheduleEvery(
                LEVELS_MS,
                parts.idleMode.throttled(
                    () -> parts.disks.sample(parts.context.facts.nowMicros())));
          }
          ExternalParts external = parts.external;
          if (external != null) {
            threads.scheduleEvery(LEVELS_MS, external.members()::reconcile);
          }
          threads.scheduleEvery(CARE_MS, parts.scans::startIfDue);
          threads.scheduleEvery(CARE_MS, parts.states::tick);
          threads.scheduleEvery(CARE_MS, parts.autoRepair::tick);
          threads.scheduleEvery(CARE_MS, parts.compaction::tick);
          threads.scheduleEvery(CARE_MS, parts.scripted::tick);
          threads.scheduleEvery(CARE_MS, parts.memory::tick);
          threads.scheduleEvery(DIGESTS_MS, parts.sampler::sampleSuspicions);
          threads.scheduleEvery(COMPARISON_MS, parts.comparison::tick);
          parts.backups.start();
          threads.scheduleEvery(BACKUPS_MS, parts.backups::tick);
          parts.context.publish(new Fact.WorkloadChanged(config.workload()), null);
          parts.switchesOn.stream()
              .sorted()
              .forEach(on -> parts.context.publish(new Fact.SwitchChanged(on, true), null));
          parts.context.publish(new Fact.ToleranceChanged(config.tolerance()), null);
          parts.degradation.setStrategies(config.strategies());
          threads.scheduleEvery(DIGESTS_MS, parts.security::report);
          threads.scheduleEvery(DIGESTS_MS, parts.nodes::sample);
          threads.scheduleEvery(DIGESTS_MS, parts.silent::check);
          CompletableFuture.allOf(starting)
              .whenComplete(
                  (done, error) -> {
                    if (error == null) {
                      all.complete(null);
                    } else {
                      all.completeExceptionally(Futures.unwrap(error));
                    }
                  });
        });
    return all;
  }

  CompletionStage<Outcome> submit(CommandId id, Command command, Actor actor) {
    parts.scripted.onCommand(command, actor);
    return inbox.submit(id, command);
  }

  ClientPort clientPort() {
    return parts.outside;
  }

  Path retainData() {
    parts.data.keepOnClose();
    return parts.data.root();
  }

  /** Only an external engine has other clients. */
  CompletableFuture<Void> auditKeys() {
    ExternalParts external = parts.external;
    return external == null
        ? CompletableFuture.completedFuture(null)
        : external.cluster().auditKeys();
  }

  Path dataRoot() {
    return parts.data.root();
  }

  ClusterReport report() {
    List<NodeReport> nodes = parts.context.nodeHandles().stream().map(NodeHandle::report).toList();
    return new ClusterReport(
        nodes,
        parts.network.matrix().cutLinks(),
        Set.copyOf(parts.switchesOn),
        parts.faults.isLocked(),
        parts.workload.settings());
  }

  // The audit

  ClientSummary clientSummary() {
    return new ClientSummary(parts.writes.readAudit(), parts.gateway.priorityFigures());
  }

  CompletableFuture<WriteAudit> auditWrites() {
    return parts.auditor.audit();
  }

  CompletableFuture<Fact.OperationsJudged> checkLinearizability() {
    return parts.judge.checkAll();
  }

  // Closing

  @Override
  public void close() {
    parts.workload.stop();
    threads.workload.shutdownNow();
    parts.gateway.close();
    parts.scans.close();
    parts.checksums.close();
    parts.degradation.close();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    threads.conductor.execute(
        () -> {
          // A temporary directory is deleted in a moment, so its files need no stored checksums.
          boolean kept = parts.data.isKept();
          parts.context.nodeHandles().stream()
              .filter(handle -> !handle.isRemoved())
              .forEach(handle -> parts.processes.terminate(handle, NodeStatus.STOPPED, kept));
          Futures.allOf(parts.context.nodeHandles().stream().map(NodeHandle::filesFree))
              .whenComplete((done, error) -> ended.complete(null));
        });
    parts.client.close();
    await(ended, "the nodes' files");
    parts.nodes.closeAll();
    parts.judge.close();
    CompletableFuture<Void> portsFree = parts.tcp.close();
    inbox.close();
    threads.conductor.shutdownNow();
    await(portsFree, "the network threads");
    threads.stopAndJoin(CLOSE_TIMEOUT_MS);
  }

  private static void await(CompletableFuture<?> future, String what) {
    try {
      future.get(CLOSE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Closing {} did not end in time", what, e);
    }
  }
}
