package io.lifeboat.cluster.engine;

import io.lifeboat.cluster.model.LogEntry;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A node with a journal that can be read and compacted. */
public interface JournaledNodeProcess extends NodeProcess {
  CompletableFuture<List<LogEntry>> readLog(long from, int count);

  CompletableFuture<Compaction.Need> compactionNeed();

  /**
   * Captures the state for a snapshot, and changes nothing yet.
   *
   * @return an index at which the replica's digest covers that state; 0 if no snapshot is needed
   */
  CompletableFuture<Long> prepareCompaction(Compaction.Extent extent);

  /** Saves the state that was captured last, and deletes the segments that it covers. */
  CompletableFuture<Compaction> compact();

  /** The term and vote that the node has told others. */
  CompletableFuture<AcknowledgedState.State> acknowledgedVote();
}
