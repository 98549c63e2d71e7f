package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.JournalLife;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.filescan.BackgroundScan;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeSlot;
import io.lifeboat.cluster.node.Outcomes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Compacts and reads the logs of nodes on request. */
final class LogCommands {
  private static final long COMPACT_TIMEOUT_MS = 45_000;

  private final ClusterContext context;
  private final CompactionJudge judge;
  private final BackgroundScan scrubbing;

  LogCommands(ClusterContext context, CompactionJudge judge, BackgroundScan scrubbing) {
    this.context = context;
    this.judge = judge;
    this.scrubbing = scrubbing;
  }

  CompletableFuture<Outcome> inspect(CommandId id, OperatorCommand.InspectLog command) {
    JournalLife life = context.slot(command.node()).journal();
    if (life == null) {
      return Outcomes.unavailable(context.slot(command.node()));
    }
    return life.readLog(command.fromIndex(), command.count())
        .handle(
            (entries, error) -> {
              if (error != null) {
                return Outcomes.ofError(error);
              }
              context.facts.offer(
                  command.node().value(), id, new Fact.LogEntries(command.node(), entries));
              return Outcome.Ok.PLAIN;
            });
  }

  CompletableFuture<Outcome> compact(CommandId id, NodeSlot slot) {
    JournalLife life = slot.journal();
    if (life == null || slot.status != NodeStatus.RUNNING) {
      return Outcomes.unavailable(slot);
    }
    if (slot.busyWith != null) {
      return Outcomes.done(FailReason.WRONG_STATE, slot.busyWith, slot.node);
    }
    slot.busyWith = Explanation.COMPACTING;
    long generation = slot.generation;
    CompletableFuture<Outcome> result = new CompletableFuture<>();
    life.compact(Compaction.Extent.ALL)
        .orTimeout(COMPACT_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .whenComplete(
            (compaction, error) ->
                context.run(
                    () -> {
                      if (slot.generation != generation) {
                        result.complete(
                            new Outcome.Info(Explanation.ENDED_WHILE_COMPACTING.of(slot.node)));
                        return;
                      }
                      slot.busyWith = null;
                      result.complete(
                          error == null
                              ? judged(id, slot, compaction)
                              : CompactionJudge.unanswered(error, COMPACT_TIMEOUT_MS));
                    }));
    return result;
  }

  private Outcome judged(CommandId id, NodeSlot slot, Compaction compaction) {
    scrubbing.soon(slot.node); // the checksum of the new snapshot is not stored yet
    return judge.judge(id, slot.node, compaction);
  }
}
