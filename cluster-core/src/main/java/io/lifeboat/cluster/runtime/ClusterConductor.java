package io.lifeboat.cluster.runtime;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.degradation.control.DegradationController;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.ClusterReport;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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
  private final ClusterThreads threads;
  private final ClusterComponents components;
  private final CommandInbox inbox;

  ClusterConductor(
      ClusterConfig config, Environment environment, FactSink facts, DataDirectory data)
      throws IOException {
    this.config = config;
    threads = new ClusterThreads(environment);
    components = new ClusterComponents(config, facts, data, threads);
    inbox =
        new CommandInbox(
            threads.conductor,
            components.handlers,
            components.processes,
            components.faults,
            components.gateway,
            components.idleMode);
  }

  /** Starts every node and the load; completes when every node has joined. */
  CompletableFuture<Void> startAll() {
    CompletableFuture<Void> all = new CompletableFuture<>();
    threads.conductor.execute(() -> {
      try {
        components.security.setEnabled(
            config.tolerance().usesTls(config.hosting().placement())
                && !config.engine().isExternal());
        components.context.data.storeTolerance(config.tolerance());
        if (components.context.data.hasBackupSchedule()) {
          components.switchesOn.add(SwitchName.SCHEDULED_BACKUP);
        }
      } catch (IOException e) {
        all.completeExceptionally(e);
        return;
      }
      components.membership.finishEarlierRemovals();
      CompletableFuture<?>[] starting =
          components.context.nodeHandles().stream()
              .map(handle ->
                  components
                      .processes
                      .start(handle, null)
                      .exceptionally(NodeProcesses::ignoreIfSuperseded))
              .toArray(CompletableFuture[]::new);
      threads.scheduleEvery(
          LEVELS_MS, components.idleMode.throttled(components.sampler::sampleLevels));
      threads.scheduleEvery(
          LEVELS_MS, components.idleMode.whileThrottled(components.sampler::sampleContacts));
      threads.scheduleEvery(AVAILABILITY_MS, components.gateway::checkAvailability);
      threads.scheduleEvery(
          AVAILABILITY_MS, components.idleMode.throttled(components.gateway::expire));
      threads.scheduleEvery(FIGURES_MS, components.idleMode::check);
      threads.scheduleEvery(FIGURES_MS, BATCH_BEFORE_FIGURES_MS, components.workload::sendBatch);
      threads.scheduleEvery(
          DegradationController.TICK_MS,
          components.idleMode.throttled(components.degradation::tick));
      threads.scheduleEvery(FIGURES_MS, components.sampler::sampleMetrics);
      threads.scheduleEvery(HISTORY_MS, this::reportEachSecond);
      threads.scheduleEvery(
          DIGESTS_MS, DIGESTS_BEFORE_FIGURES_MS, components.sampler::sampleDigests);
      threads.scheduleEvery(DIGESTS_MS, DIGESTS_BEFORE_FIGURES_MS, components.values::sample);
      if (components.context.engine.has(Engine.Capability.JOURNAL)
          && config.hosting().placement() != Placement.HOSTS) {
        // Without a journal, a node that cannot write stops, and reports why.
        threads.scheduleEvery(
            LEVELS_MS,
            components.idleMode.throttled(
                () -> components.disks.sample(components.context.facts.nowMicros())));
      }
      ExternalParts external = components.external;
      if (external != null) {
        threads.scheduleEvery(LEVELS_MS, external.members()::reconcile);
      }
      threads.scheduleEvery(CARE_MS, components.scans::startIfDue);
      threads.scheduleEvery(CARE_MS, components.states::tick);
      threads.scheduleEvery(CARE_MS, components.autoRepair::tick);
      threads.scheduleEvery(CARE_MS, components.compaction::tick);
      threads.scheduleEvery(CARE_MS, components.scripted::tick);
      threads.scheduleEvery(CARE_MS, components.memory::tick);
      threads.scheduleEvery(CARE_MS, components.wrong::store);
      threads.scheduleEvery(DIGESTS_MS, components.sampler::sampleQuota);
      threads.scheduleEvery(DIGESTS_MS, components.sampler::sampleSuspicions);
      threads.scheduleEvery(COMPARISON_MS, components.comparison::tick);
      components.backups.start();
      threads.scheduleEvery(BACKUPS_MS, components.backups::tick);
      components.context.publish(new Fact.WorkloadChanged(config.workload()), null);
      components.switchesOn.stream()
          .sorted()
          .forEach(on -> components.context.publish(new Fact.SwitchChanged(on, true), null));
      components.context.publish(new Fact.ToleranceChanged(config.tolerance()), null);
      components.degradation.setStrategies(config.strategies());
      threads.scheduleEvery(DIGESTS_MS, components.security::report);
      threads.scheduleEvery(DIGESTS_MS, components.nodes::sample);
      threads.scheduleEvery(DIGESTS_MS, components.silent::check);
      CompletableFuture.allOf(starting)
          .thenCompose(
              _ -> new SystemStart(components.context, components.outside).run(components.isNew))
          .whenComplete((done, error) -> {
            if (error == null) {
              all.complete(null);
            } else {
              all.completeExceptionally(Futures.unwrap(error));
            }
          });
    });
    return all;
  }

  private void reportEachSecond() {
    components.judge.report();
    if (components.clock != null) {
      components.clock.reportWaiting();
    }
  }

  CompletionStage<Outcome> submit(CommandId id, Command command, Actor actor) {
    components.scripted.onCommand(command, actor);
    return inbox.submit(id, command);
  }

  ClientPort clientPort() {
    return components.outside;
  }

  Path retainData() {
    components.data.keepOnClose();
    return components.data.root();
  }

  /** Only an external engine has other clients. */
  CompletableFuture<Void> auditKeys() {
    ExternalParts external = components.external;
    return external == null
        ? CompletableFuture.completedFuture(null)
        : external.cluster().auditKeys();
  }

  Path dataRoot() {
    return components.data.root();
  }

  ClusterReport report() {
    List<NodeReport> nodes =
        components.context.nodeHandles().stream().map(NodeHandle::report).toList();
    return new ClusterReport(
        nodes,
        components.network.matrix().cutLinks(),
        ImmutableSet.copyOf(components.switchesOn),
        components.faults.isLocked(),
        components.workload.settings());
  }

  // The audit

  ClientSummary clientSummary() {
    return new ClientSummary(
        components.writes.readAudit(), components.gateway.priorityFigures(), null);
  }

  CompletableFuture<WriteAudit> auditWrites() {
    return components.auditor.audit();
  }

  CompletableFuture<Fact.OperationsJudged> checkLinearizability() {
    return components.judge.checkAll();
  }

  // Closing

  @Override
  public void close() {
    if (components.clock != null) {
      components.clock.close();
    }
    components.workload.stop();
    threads.workload.shutdownNow();
    components.gateway.close();
    components.scans.close();

    components.degradation.close();
    CompletableFuture<Void> ended = new CompletableFuture<>();
    threads.conductor.execute(() -> {
      // A temporary directory is deleted in a moment, so its files need no stored checksums.
      boolean kept = components.data.isKept();
      components.wrong.store();
      components.context.nodeHandles().stream()
          .filter(handle -> !handle.isRemoved())
          .forEach(handle -> components.processes.terminate(handle, NodeStatus.STOPPED, kept));
      Futures.allOf(components.context.nodeHandles().stream().map(NodeHandle::filesFree))
          .whenComplete((done, error) -> ended.complete(null));
    });
    components.client.close();
    await(ended, "the nodes' files");
    components.nodes.closeAll();
    components.judge.close();
    CompletableFuture<Void> portsFree = components.tcp.close();
    inbox.close();
    threads.conductor.shutdownNow();
    await(portsFree, "the network threads");
    threads.stopAndJoin(CLOSE_TIMEOUT_MS);
  }

  private void await(CompletableFuture<?> future, String what) {
    if (!threads.environment.awaitQuietly(future, Duration.ofMillis(CLOSE_TIMEOUT_MS))) {
      LOG.warn("Closing {} did not end in time", what);
    }
  }
}
