package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.recovery.repair.StateCopyGuard;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Compacts and reads the logs of nodes on request. */
record LogCommands(
    ClusterContext context,
    CompactionVerifier verifier,
    BackgroundScanner scanner,
    StateCopyGuard guard) {
  private static final long COMPACT_TIMEOUT_MS = 45_000;

  CompletableFuture<Outcome> inspect(CommandId id, OperatorCommand.InspectLog command) {
    JournaledNodeProcess process =
        Objects.requireNonNull(context.nodeHandle(command.node()).journal());
    return process
        .readLog(command.fromIndex(), command.count())
        .handle((entries, error) -> {
          if (error != null) {
            return Outcomes.ofError(error);
          }
          context.facts.offer(
              command.node().value(), id, new Fact.LogEntries(command.node(), entries));
          return Outcome.Ok.PLAIN;
        });
  }

  CompletableFuture<Outcome> compact(CommandId id, NodeHandle handle) {
    JournaledNodeProcess process = Objects.requireNonNull(handle.journal());
    handle.beginOperation(Explanation.COMPACTING);
    long generation = handle.generation();
    return context
        .environment
        .orTimeout(
            guard.compact(handle.node(), process, Compaction.Extent.ALL),
            Duration.ofMillis(COMPACT_TIMEOUT_MS))
        .handleAsync(
            (compaction, error) -> {
              if (handle.generation() != generation) {
                return new Outcome.Info(Explanation.ENDED_WHILE_COMPACTING.of(handle.node()));
              }
              handle.endOperation();
              return error == null
                  ? verifyCompaction(id, handle, compaction)
                  : CompactionVerifier.outcomeWithoutResponse(error, COMPACT_TIMEOUT_MS);
            },
            context::run);
  }

  private Outcome verifyCompaction(CommandId id, NodeHandle handle, Compaction compaction) {
    scanner.scanNext(handle.node()); // the checksum of the new snapshot is not stored yet
    return verifier.verify(id, handle.node(), compaction);
  }
}
