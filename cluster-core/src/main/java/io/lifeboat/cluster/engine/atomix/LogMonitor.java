package io.lifeboat.cluster.engine.atomix;

import io.atomix.protocols.raft.storage.log.entry.RaftLogEntry;
import io.atomix.storage.journal.Indexed;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactSink;
import io.lifeboat.cluster.model.NodeId;

/**
 * Reports the content of a node's log: the terms of all entries, and a digest of every 64 committed
 * entries. It sees the entries as the engine writes them, or as it finds them at the start, so
 * later damage to the files is left to scans. Confined to the node's Raft thread.
 */
final class LogMonitor implements LogListener {
  private static final int RUNS = 256;
  private static final int BLOCKS_A_LOOK = 32;
  private static final int UNREPORTED_ENTRIES = 8_192;

  private final NodeId node;
  private final FactSink facts;
  private final LogRuns runs = new LogRuns(RUNS);
  private final LogBlocks blocks;
  private long snapshotIndex;
  private long committedTerm;
  private boolean changed = true;

  LogMonitor(NodeId node, FactSink facts) {
    this.node = node;
    this.facts = facts;
    this.blocks = new LogBlocks(node, UNREPORTED_ENTRIES);
  }

  @Override
  public void onAppended(Indexed<RaftLogEntry> entry) {
    if (entry.index() != runs.lastIndex() + 1) {
      restart(entry.index()); // the log was compacted, or the entries before cannot be read
    }
    long term = entry.entry().term();
    changed |= runs.append(entry.index(), term);
    blocks.add(entry.index(), term, EntryDigest.of(entry.index(), entry.entry()));
  }

  @Override
  public void onTrimmedTo(long firstIndex, long lastIndex) {
    if (lastIndex < firstIndex) {
      restart(firstIndex); // a snapshot may have replaced entries that were never committed
      return;
    }
    runs.truncateAfter(lastIndex);
    blocks.truncateAfter(lastIndex);
    runs.truncateBefore(Math.max(firstIndex, runs.firstIndex()));
    changed = true;
  }

  private void restart(long firstIndex) {
    runs.restart(firstIndex);
    blocks.restart(firstIndex);
    changed = true;
  }

  /**
   * Reports the changes.
   *
   * @param snapshot the last index that a snapshot covers, 0 for none
   */
  void sample(long commitIndex, long snapshot) {
    if (snapshot != snapshotIndex || runs.termAt(commitIndex) > committedTerm) {
      snapshotIndex = snapshot;
      committedTerm = Math.max(committedTerm, runs.termAt(commitIndex));
      changed = true;
    }
    if (changed) {
      changed = false;
      facts.offer(
          node.value(),
          new Fact.LogShape(node, runs.firstIndex(), runs.lastIndex(), snapshotIndex, runs.runs()));
    }
    blocks
        .completedBlocks(commitIndex, BLOCKS_A_LOOK)
        .forEach(block -> facts.offer(node.value(), block));
  }

  /** Makes the next check report the terms of all entries, even if they are known already. */
  void forceNextReport() {
    changed = true;
  }

  /** The term of an entry, 0 where it is not known. */
  long termAt(long index) {
    return runs.termAt(index);
  }
}
