package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.datadir.DataDirectory;
import io.lifeboat.cluster.degradation.control.Degradation;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.node.NodeSlot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
  private final ClusterParts parts;
  private final CommandInbox inbox;

  ClusterConductor(ClusterConfig config, FactSink facts, DataDirectory data) throws IOException {
    this.config = config;
    parts = new ClusterParts(config, facts, data, threads);
    inbox =
        new CommandInbox(
            threads.conductor, parts.handlers, parts.faults, parts.gateway, parts.idleMode);
  }

  /** Starts every node and the load; completes when every node has joined. */
  CompletableFuture<Void> startAll() {
    CompletableFuture<Void> all = new CompletableFuture<>();
    threads.conductor.execute(
        () -> {
          try {
            parts.security.enable(config.tolerance().isSecure());
            parts.context.data.noteTolerance(config.tolerance());
          } catch (IOException e) {
            all.completeExceptionally(e);
            return;
          }
          CompletableFuture<?>[] starting =
              parts.context.slots().stream()
                  .map(
                      slot ->
                          parts
                              .processes
                              .start(slot, null)
                              .exceptionally(NodeProcesses::unlessSuperseded))
                  .toArray(CompletableFuture[]::new);
          threads.every(LEVELS_MS, parts.idleMode.throttled(parts.sampler::sampleLevels));
          threads.every(LEVELS_MS, parts.idleMode.whileThrottled(parts.sampler::sampleContacts));
          threads.every(AVAILABILITY_MS, parts.gateway::checkAvailability);
          threads.every(AVAILABILITY_MS, parts.idleMode.throttled(parts.gateway::expire));
          threads.every(FIGURES_MS, parts.idleMode::check);
          threads.every(FIGURES_MS, BATCH_BEFORE_FIGURES_MS, parts.workload::sendBatch);
          threads.every(Degradation.TICK_MS, parts.idleMode.throttled(parts.degradation::tick));
          threads.every(FIGURES_MS, parts.sampler::figures);
          threads.every(HISTORY_MS, parts.judge::report);
          threads.every(DIGESTS_MS, DIGESTS_BEFORE_FIGURES_MS, parts.sampler::sampleDigests);
          if (parts.context.engine.has(Engine.Capability.JOURNAL)
              && config.hosting().placement() != Placement.HOSTS) {
            // Without a journal, a node that cannot write stops, and reports why.
            threads.every(
                LEVELS_MS,
                parts.idleMode.throttled(
                    () -> parts.disks.sample(parts.context.facts.nowMicros())));
          }
          threads.every(CARE_MS, parts.scans::startIfDue);
          threads.every(CARE_MS, parts.repairs::startNext);
          threads.every(CARE_MS, parts.compaction::tick);
          threads.every(CARE_MS, parts.memory::tick);
          threads.every(DIGESTS_MS, parts.sampler::sampleSuspicions);
          threads.every(COMPARISON_MS, parts.comparison::tick);
          threads.every(BACKUPS_MS, parts.backups::tick);
          parts.context.observed(new Fact.WorkloadChanged(config.workload()), null);
          parts.switchesOn.stream()
              .sorted()
              .forEach(on -> parts.context.observed(new Fact.SwitchChanged(on, true), null));
          parts.context.observed(new Fact.ToleranceChanged(config.tolerance()), null);
          parts.degradation.arm(config.strategies());
          threads.every(DIGESTS_MS, parts.security::report);
          threads.every(DIGESTS_MS, parts.nodes::sample);
          threads.every(DIGESTS_MS, parts.handlers.silent()::check);
          CompletableFuture.allOf(starting)
              .whenComplete(
                  (done, error) -> {
                    if (error == null) {
                      all.complete(null);
                    } else {
                      all.completeExceptionally(
                          error instanceof CompletionException ? error.getCause() : error);
                    }
                  });
        });
    return all;
  }

  CompletionStage<Outcome> submit(CommandId id, Command command) {
    return inbox.submit(id, command);
  }

  Path leaveData() {
    parts.data.leave();
    return parts.data.root();
  }

  Path dataRoot() {
    return parts.data.root();
  }

  ClusterReport report() {
    List<NodeReport> nodes = parts.context.slots().stream().map(NodeSlot::report).toList();
    return new ClusterReport(
        nodes,
        parts.network.matrix().cutLinks(),
        Set.copyOf(parts.switchesOn),
        parts.faults.isBlocked(),
        parts.workload.settings());
  }

  // The audit

  ClientSummary clients() {
    return new ClientSummary(parts.writes.reads(), parts.gateway.priorities());
  }

  CompletableFuture<WriteAudit> auditWrites() {
    return parts.auditor.audit();
  }

  CompletableFuture<Fact.OperationsJudged> judgeOperations() {
    return parts.judge.judgeAll();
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
          parts
              .context
              .slots()
              .forEach(slot -> parts.processes.end(slot, NodeStatus.STOPPED, kept));
          CompletableFuture.allOf(
                  parts.context.slots().stream()
                      .map(slot -> slot.filesFree)
                      .toArray(CompletableFuture[]::new))
              .whenComplete((done, error) -> ended.complete(null));
        });
    parts.sessions.close();
    await(ended, "the nodes' files");
    parts.nodes.closeAll();
    parts.judge.close();
    CompletableFuture<Void> portsFree = parts.tcp.close();
    inbox.close();
    threads.conductor.shutdownNow();
    threads.endCopying(CLOSE_TIMEOUT_MS);
    await(portsFree, "the network threads");
    threads.network.shutdownNow();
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
