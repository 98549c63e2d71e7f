package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.recovery.repair.StateCopyGuard;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.cluster.storage.journal.LogPrefix;
import io.lifeboat.cluster.storage.keyvalue.ChangedInMemoryException;
import java.io.IOException;

/** Verifies and reports a compaction that an operator asked for. */
record CompactionVerifier(ClusterConfig config, DataDirectory data, FactSink facts) {

  /** Only a damaged or doubtful state is certain to end a compaction before its first change. */
  static Outcome outcomeWithoutResponse(Throwable error, long timeoutMs) {
    if (Futures.unwrap(error) instanceof StateCopyGuard.InDoubtException) {
      return new Outcome.Fail(FailReason.UNSAFE, Outcomes.reasonOf(error));
    }
    if (Futures.unwrap(error) instanceof ChangedInMemoryException) {
      return new Outcome.Fail(FailReason.ENGINE, Outcomes.reasonOf(error));
    }
    return new Outcome.Info(
        Outcomes.isTimeout(error)
            ? Explanation.NO_ANSWER_IN_SECONDS.of(timeoutMs / 1_000)
            : Explanation.INTERRUPTED.of(Outcomes.reasonOf(error)));
  }

  /**
   * Reads the node's files again. The compaction is ok only if a complete snapshot covers the
   * removed entries.
   */
  Outcome verify(CommandId id, NodeId node, Compaction compaction) {
    if (!compaction.tried()) {
      return new Outcome.Fail(
          FailReason.NOTHING_TO_DO, Explanation.LOG_IN_ONE_SEGMENT.of(node, config.segmentKb()));
    }
    if (config.hosting().placement() == Placement.HOSTS) {
      return reportCompacted(id, node, compaction.firstIndex(), compaction.snapshotIndex());
    }
    try {
      LogPrefix onDisk = LogPrefix.read(data.of(node));
      if (onDisk.isMissing()) {
        return new Outcome.Info(Explanation.LOG_WITHOUT_SNAPSHOT.of(onDisk.firstIndex(), node));
      }
      return reportCompacted(id, node, onDisk.firstIndex(), onDisk.snapshotIndex());
    } catch (IOException e) {
      return new Outcome.Info(Explanation.COMPACTED_NOT_READ.of(Outcomes.reasonOf(e)));
    }
  }

  private Outcome reportCompacted(CommandId id, NodeId node, long firstIndex, long snapshotIndex) {
    facts.offer(FactRecord.CONDUCTOR, id, new Fact.LogCompacted(node, firstIndex, snapshotIndex));
    return new Outcome.Ok(Explanation.LOG_COMPACTED.of(firstIndex, snapshotIndex));
  }
}
