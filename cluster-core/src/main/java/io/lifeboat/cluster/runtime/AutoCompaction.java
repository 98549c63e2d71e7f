package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.JournalLife;
import io.lifeboat.cluster.filescan.BackgroundScan;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeSlot;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the logs of Raft nodes when they have grown. A node's files are scanned first. A node
 * with known damage waits until its compaction is overdue: a snapshot would hide damaged files from
 * the operator, and make a wrong state permanent. Runs on the conductor's thread.
 */
final class AutoCompaction {
  private static final Logger LOG = LoggerFactory.getLogger(AutoCompaction.class);

  /** A node is asked again when it has applied this many entries. */
  private static final long ASK_EVERY_ENTRIES = 64;

  private final ClusterContext context;
  private final BackgroundScan scans;
  private final Predicate<NodeId> isKnownDamaged;
  private final Map<NodeId, Asked> asked = new HashMap<>();

  private record Asked(long generation, long appliedIndex, CompletableFuture<?> done) {}

  AutoCompaction(ClusterContext context, BackgroundScan scans, Predicate<NodeId> isKnownDamaged) {
    this.context = context;
    this.scans = scans;
    this.isKnownDamaged = isKnownDamaged;
  }

  /** Asks the node that has applied the most since it was asked, so that nodes take turns. */
  void tick() {
    context.running().stream()
        .filter(slot -> newEntries(slot) >= ASK_EVERY_ENTRIES)
        .max(Comparator.comparingLong(this::newEntries))
        .ifPresent(this::ask);
  }

  private long newEntries(NodeSlot slot) {
    if (slot.journal() == null || slot.status != NodeStatus.RUNNING || slot.busyWith != null) {
      return 0;
    }
    long applied = slot.report().appliedIndex();
    Asked last = asked.get(slot.node);
    if (last == null || last.generation != slot.generation) {
      return applied;
    }
    return last.done.isDone() ? applied - last.appliedIndex : 0;
  }

  private void ask(NodeSlot slot) {
    JournalLife life = slot.journal();
    if (life == null) {
      return;
    }
    CompletableFuture<?> done =
        life.compactionNeed()
            .thenComposeAsync(need -> mayCompact(slot, need), context::run)
            .thenCompose(
                may ->
                    may
                        ? life.compact(Compaction.Extent.ALL_BUT_NEWEST)
                        : CompletableFuture.completedFuture(null))
            .exceptionally(
                error -> {
                  LOG.debug("{} was not compacted; it is asked again later", slot.node, error);
                  return null;
                });
    asked.put(slot.node, new Asked(slot.generation, slot.report().appliedIndex(), done));
  }

  private CompletableFuture<Boolean> mayCompact(NodeSlot slot, Compaction.Need need) {
    if (need == Compaction.Need.NONE
        || (need == Compaction.Need.DUE && isKnownDamaged.test(slot.node))) {
      return CompletableFuture.completedFuture(false);
    }
    return scans
        .scanUnlessOff(slot)
        .thenApply(scanned -> need == Compaction.Need.OVERDUE || !isKnownDamaged.test(slot.node));
  }
}
