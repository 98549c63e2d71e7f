package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.detection.files.BackgroundScanner;
import io.lifeboat.cluster.detection.files.ScanFindings;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.membership.MembershipChanges;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.nemesis.DamagedReplicas;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.quorum.Topology;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an operator from giving up a copy that the cluster needs. A node with damaged files works
 * until its next start, so the quorum would be lost only later. Runs on the conductor's thread.
 */
public record RemovalGuard(
    ClusterContext context,
    MembershipChanges membership,
    BackgroundScanner scanner,
    ScanFindings findings,
    DamagedReplicas injected,
    ReplicaArbiter arbiter) {

  /** A member that is down is removed unchecked: it may have to go before others are repaired. */
  public CompletableFuture<Outcome> remove(CommandId id, NodeId node) {
    if (arbiter.disputed().contains(node)) {
      return rejectAsDisputed();
    }
    return context.topology().running().contains(node)
        ? membership.removeUnless(
            id, node, () -> scanOthers(node).thenApply(scanned -> refusal(node)))
        : membership.remove(id, node);
  }

  public CompletableFuture<Outcome> replace(CommandId id, NodeId node, NodeId with) {
    return arbiter.disputed().contains(node)
        ? rejectAsDisputed()
        : membership.replace(id, node, with);
  }

  private CompletableFuture<Outcome> rejectAsDisputed() {
    return Outcomes.fail(FailReason.UNSAFE, Explanation.STATE_DISPUTED, arbiter.disputed());
  }

  /** Looks for unnoticed damage in the files that would remain without this node. */
  CompletableFuture<Void> scanOthers(NodeId node) {
    if (!isIntact(node)) {
      return CompletableFuture.completedFuture(null);
    }
    injected.markLeaving(node);
    return scanner
        .scanAllExcept(node)
        .thenRunAsync(() -> injected.clearLeaving(node), context::run);
  }

  /** Only files count: a wrong value in memory does not keep a node from voting. */
  Outcome.@Nullable Fail refusal(NodeId node) {
    Topology left = context.topology().withoutMember(node);
    NodeSet damaged =
        NodeSet.copyOf(
            left.voters().stream().filter(voter -> findings.damage(voter).isPresent()).toList());
    return isIntact(node)
            && !damaged.isEmpty()
            && !left.withOnlySuspects(damaged).hasIntactMajority()
        ? new Outcome.Fail(FailReason.UNSAFE, Explanation.COPY_STILL_NEEDED.of(node, damaged))
        : null;
  }

  private boolean isIntact(NodeId node) {
    return context.topology().intactCopies().contains(node) && !arbiter.disputed().contains(node);
  }
}
