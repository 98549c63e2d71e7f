package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.filescan.BackgroundScanner;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.recovery.StateCopyGuard;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the logs of Raft nodes when they have grown. A node's files are scanned first. A node
 * with known damage waits until its compaction is overdue, because a snapshot would hide damaged
 * files from the operator. Runs on the conductor's thread.
 */
final class AutoCompaction {
  private static final Logger LOG = LoggerFactory.getLogger(AutoCompaction.class);

  /** A node is asked again when it has applied this many entries. */
  private static final long ASK_EVERY_ENTRIES = 64;

  private final ClusterContext context;
  private final BackgroundScanner scans;
  private final StateCopyGuard states;
  private final Predicate<NodeId> isKnownDamaged;
  private final Map<NodeId, CompactionRequest> asked = new HashMap<>();

  private record CompactionRequest(long generation, long appliedIndex, CompletableFuture<?> done) {}

  AutoCompaction(
      ClusterContext context,
      BackgroundScanner scans,
      StateCopyGuard states,
      Predicate<NodeId> isKnownDamaged) {
    this.context = context;
    this.scans = scans;
    this.states = states;
    this.isKnownDamaged = isKnownDamaged;
  }

  /** Asks the node that has applied the most since it was asked, so that nodes take turns. */
  void tick() {
    context.runningNodes().stream()
        .filter(slot -> countNewEntries(slot) >= ASK_EVERY_ENTRIES)
        .max(Comparator.comparingLong(this::countNewEntries))
        .ifPresent(this::requestCompaction);
  }

  private long countNewEntries(NodeHandle slot) {
    if (slot.journal() == null || slot.status != NodeStatus.RUNNING || slot.busyWith != null) {
      return 0;
    }
    long applied = slot.report().appliedIndex();
    CompactionRequest last = asked.get(slot.node);
    if (last == null || last.generation != slot.generation) {
      return applied;
    }
    return last.done.isDone() ? applied - last.appliedIndex : 0;
  }

  private void requestCompaction(NodeHandle slot) {
    JournaledNodeProcess life = slot.journal();
    if (life == null) {
      return;
    }
    CompletableFuture<?> done =
        life.compactionNeed()
            .thenComposeAsync(need -> mayCompact(slot, need), context::run)
            .thenComposeAsync(
                may ->
                    may
                        ? states.compact(slot.node, life, Compaction.Extent.ALL_BUT_NEWEST)
                        : CompletableFuture.completedFuture(null),
                context::run)
            .exceptionally(
                error -> {
                  LOG.debug("{} was not compacted; it is asked again later", slot.node, error);
                  return null;
                });
    asked.put(
        slot.node, new CompactionRequest(slot.generation, slot.report().appliedIndex(), done));
  }

  private CompletableFuture<Boolean> mayCompact(NodeHandle slot, Compaction.Need need) {
    if (need == Compaction.Need.NONE
        || states.staysInDoubt(slot.node)
        || (need == Compaction.Need.DUE && isKnownDamaged.test(slot.node))) {
      return CompletableFuture.completedFuture(false);
    }
    return scans
        .scanIfEnabled(slot)
        .thenApply(scanned -> need == Compaction.Need.OVERDUE || !isKnownDamaged.test(slot.node));
  }
}
