package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.detection.replicas.ReplicaComparison;
import io.lifeboat.cluster.engine.Compaction;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.JournaledNodeProcess;
import io.lifeboat.cluster.engine.NodeProcess;
import io.lifeboat.cluster.engine.StateCopyingNodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Replica;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.ExplainedIOException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a wrong or disputed state out of snapshots and of other replicas (decision 32). It reads
 * the digests that the replicas keep anyway, and starts a comparison only if they differ. Runs on
 * the conductor's thread.
 */
public final class StateCopyGuard {

  private static final Logger LOG = LoggerFactory.getLogger(StateCopyGuard.class);

  /** A follower learns of a commit with the next heartbeat, and a process reports it later. */
  private static final long REPORT_LIMIT_MS = 1_000;

  private final ClusterContext context;
  private final ReplicaComparison comparison;
  private final ReplicaArbiter arbiter;

  /** A process holds one captured state, so its compactions run one after the other. */
  private final Map<NodeProcess, CompletableFuture<?>> compactions = new HashMap<>();

  /** The processes that have been asked to keep their state to themselves. */
  private final Map<NodeId, NodeProcess> withholding = new HashMap<>();

  public StateCopyGuard(
      ClusterContext context, ReplicaComparison comparison, ReplicaArbiter arbiter) {
    this.context = context;
    this.comparison = comparison;
    this.arbiter = arbiter;
  }

  /** Follows which replicas are copies. Callable from any thread. */
  public void onFact(Fact fact) {
    if (fact instanceof Fact.StateReceived received) {
      storeCopiedIndex(received.node(), arbiter.onStateCopied(received.node(), received.index()));
    } else if (fact instanceof Fact.NodeRemoved removed) {
      arbiter.onRemoved(removed.node());
      storeCopiedIndex(removed.node(), 0);
    }
  }

  private void storeCopiedIndex(NodeId node, long index) {
    context.run(() -> {
      try {
        context.data.storeCopiedIndex(node, index);
      } catch (IOException e) {
        LOG.warn("The origin of the state of {} could not be stored: {}", node, e.toString());
      }
    });
  }

  /** Call this a few times a second. It informs the nodes that copy their state by themselves. */
  public void tick() {
    for (NodeHandle member : context.runningNodes()) {
      if (member.process() instanceof StateCopyingNodeProcess process) {
        boolean inDoubt = arbiter.isInDoubt(member.node());
        NodeProcess informed =
            inDoubt ? withholding.put(member.node(), process) : withholding.remove(member.node());
        if (inDoubt != process.equals(informed)) {
          var _ = process.withholdState(inDoubt);
        }
      }
    }
  }

  /** Compacts a node's log. Fails with an {@link InDoubtException} if its state must not last. */
  public CompletableFuture<Compaction> compact(
      NodeId node, JournaledNodeProcess process, Compaction.Extent extent) {
    compactions.values().removeIf(CompletableFuture::isDone);
    CompletableFuture<Compaction> done =
        compactions
            .getOrDefault(process, CompletableFuture.completedFuture(null))
            .exceptionally(earlier -> null)
            .thenCompose(free -> process.prepareCompaction(extent))
            .thenComposeAsync(index -> requireUndisputed(node, index), context::run)
            .thenCompose(checked -> process.compact());
    compactions.put(process, done);
    return done.copy();
  }

  private CompletableFuture<Void> requireUndisputed(NodeId node, long index) {
    if (index == 0) {
      return CompletableFuture.completedFuture(null);
    }
    BooleanSupplier inDoubt = () -> arbiter.isInDoubt(node) || isContradicted(node);
    return awaitDigests(node, index)
        .thenCompose(reported -> compareIf(inDoubt.getAsBoolean()))
        .thenCompose(compared ->
            inDoubt.getAsBoolean()
                ? CompletableFuture.failedFuture(new InDoubtException(node))
                : CompletableFuture.completedFuture(null));
  }

  /** Whether a node is in doubt, and the digests give no reason to compare again. */
  public boolean staysInDoubt(NodeId node) {
    return arbiter.isInDoubt(node) && isContradicted(node);
  }

  /** Thrown before a compaction has changed anything. */
  public static final class InDoubtException extends ExplainedIOException {
    private static final long serialVersionUID = 1L;

    InDoubtException(NodeId node) {
      super(Explanation.STATE_NOT_SNAPSHOTTED.of(node));
    }
  }

  /** Completes when the arbiter has seen every difference that the digests show. */
  CompletableFuture<Void> settle() {
    if (context.config.engine().isExternal()) {
      return CompletableFuture.completedFuture(null);
    }
    return context.replicas().stream()
        .max(Comparator.comparingLong(replica -> replica.probe().lastIndex()))
        // Only such an engine copies a state that has not passed the check for snapshots.
        .filter(newest -> context.engine.has(Engine.Capability.STATE_COPY))
        .map(newest -> awaitDigests(newest.node(), newest.probe().lastIndex()))
        .orElseGet(() -> CompletableFuture.completedFuture(null))
        .thenCompose(reported -> compareIf(isVerdictOutdated()));
  }

  /** Only a comparison ends a reported difference, and the background scan may be off. */
  void confirmRepair() {
    var _ = settle().thenCompose(settled -> compareIf(comparison.hasReportedDifference()));
  }

  private boolean isVerdictOutdated() {
    return !arbiter.disputed().isEmpty()
        || context.replicas().stream()
            .filter(each -> !each.probe().isCorrupted())
            .map(Replica::node)
            .anyMatch(node -> isContradicted(node) != arbiter.outvoted().contains(node));
  }

  private CompletableFuture<Void> compareIf(boolean isNeeded) {
    return isNeeded && context.leader().isPresent()
        ? comparison.compare(null).thenRun(this::tick)
        : CompletableFuture.completedFuture(null);
  }

  private Stream<Replica> witnesses() {
    return context.replicas().stream()
        .filter(each -> !arbiter.outvoted().contains(each.node()) && !each.probe().isCorrupted());
  }

  private boolean isContradicted(NodeId node) {
    NodeProcess process = context.nodeHandle(node).process();
    return process != null
        && witnesses().anyMatch(other -> process.probe().contradicts(other.probe()));
  }

  private CompletableFuture<Void> awaitDigests(NodeId node, long index) {
    return context.waitUntil(
        () -> areDigestsReported(node, index), context.config.heartbeatMs() + REPORT_LIMIT_MS);
  }

  /** The node and a majority must report, or all that it reaches if they are fewer. */
  private boolean areDigestsReported(NodeId node, long index) {
    Topology topology = context.topology();
    List<NodeId> arrived =
        context.replicas().stream()
            .filter(each -> each.probe().lastIndex() >= index)
            .map(Replica::node)
            .toList();
    int needed = Math.min(topology.quorum(), topology.reachableFrom(node).size());
    return arrived.contains(node) && arrived.size() >= needed;
  }
}
