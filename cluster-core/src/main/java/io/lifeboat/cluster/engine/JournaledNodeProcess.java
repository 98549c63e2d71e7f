package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.journal.AcknowledgedState;
import io.lifeboat.cluster.model.LogEntry;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A node with a journal that can be read and compacted. */
public interface JournaledNodeProcess extends NodeProcess {
  CompletableFuture<List<LogEntry>> readLog(long from, int count);

  CompletableFuture<Compaction.Need> compactionNeed();

  CompletableFuture<Compaction> compact(Compaction.Extent extent);

  /** The term and vote that the node has told others. */
  CompletableFuture<AcknowledgedState.State> acknowledgedVote();
}
