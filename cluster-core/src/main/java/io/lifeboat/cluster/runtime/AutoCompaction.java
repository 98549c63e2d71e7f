package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.recovery.repair.StateCopyGuard;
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
        .filter(handle -> countNewEntries(handle) >= ASK_EVERY_ENTRIES)
        .max(Comparator.comparingLong(this::countNewEntries))
        .ifPresent(this::requestCompaction);
  }

  private long countNewEntries(NodeHandle handle) {
    if (handle.journal() == null || !handle.isRunning() || handle.isBusy()) {
      return 0;
    }
    long applied = handle.report().appliedIndex();
    CompactionRequest last = asked.get(handle.node());
    if (last == null || last.generation != handle.generation()) {
      return applied;
    }
    return last.done.isDone() ? applied - last.appliedIndex : 0;
  }

  private void requestCompaction(NodeHandle handle) {
    JournaledNodeProcess process = handle.journal();
    if (process == null) {
      return;
    }
    CompletableFuture<?> done =
        process
            .compactionNeed()
            .thenComposeAsync(need -> mayCompact(handle, need), context::run)
            .thenComposeAsync(
                may ->
                    may
                        ? states.compact(handle.node(), process, Compaction.Extent.ALL_BUT_NEWEST)
                        : CompletableFuture.completedFuture(null),
                context::run)
            .exceptionally(error -> {
              LOG.debug("{} was not compacted; it is asked again later", handle.node(), error);
              return null;
            });
    asked.put(
        handle.node(),
        new CompactionRequest(handle.generation(), handle.report().appliedIndex(), done));
  }

  private CompletableFuture<Boolean> mayCompact(NodeHandle handle, Compaction.Need need) {
    if (need == Compaction.Need.NONE
        || states.staysInDoubt(handle.node())
        || (need == Compaction.Need.DUE && isKnownDamaged.test(handle.node()))) {
      return CompletableFuture.completedFuture(false);
    }
    return scans
        .scanIfEnabled(handle)
        .thenApply(
            scanned -> need == Compaction.Need.OVERDUE || !isKnownDamaged.test(handle.node()));
  }
}
