package io.lifeboat.cluster.membership;

import static io.lifeboat.cluster.quorum.Membership.OUTSIDE;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.engine.ExternalCluster;
import io.lifeboat.cluster.engine.ExternalCluster.Situation;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Follows the changes of members that users make with an external engine's own tools, and starts
 * its members with other flags. Runs on the conductor's thread.
 */
public final class ExternalMembers {
  private final ClusterContext context;
  private final ExternalCluster cluster;
  private final NodeProcesses processes;
  private final MembershipChanges changes;
  private final Map<NodeId, Long> ids = new HashMap<>();

  /** Nodes whose addition got no answer. A later leader may commit it; then they are started. */
  private final Set<NodeId> awaited = new HashSet<>();

  public ExternalMembers(
      ClusterContext context,
      ExternalCluster cluster,
      NodeProcesses processes,
      MembershipChanges changes) {
    this.context = context;
    this.cluster = cluster;
    this.processes = processes;
    this.changes = changes;
  }

  /** Makes the nodes match the cluster's own list. Call it a few times a second. */
  public void reconcile() {
    List<ExternalCluster.Listed> listed = cluster.members().orElse(null);
    if (listed == null || changes.isChanging()) {
      ids.clear();
      return;
    }
    List<NodeId> before = context.members();
    awaited.retainAll(before);
    for (NodeId node : before) {
      NodeHandle handle = context.nodeHandle(node);
      boolean stays =
          listed.stream()
              .anyMatch(member -> member.node().equals(node) && !isReplaced(handle, member));
      if (stays || handle.isStarting()) {
        continue;
      }
      if (handle.wasAdded()
          && handle.isLearner()
          && handle.process() == null
          && !ids.containsKey(node)) {
        awaited.add(node);
      } else {
        processes.retire(handle, OUTSIDE);
      }
    }
    for (ExternalCluster.Listed member : listed) {
      ids.put(member.node(), member.id());
      if (!context.members().contains(member.node())) {
        admit(member.node());
        context.publish(
            new Fact.NodeStartRefused(member.node(), cluster.explainAdded(member.node())), null);
      }
      NodeHandle handle = context.nodeHandle(member.node());
      handle.setLearner(member.learner());
      if (awaited.remove(member.node()) && handle.status() == NodeStatus.STOPPED) {
        var _ = processes.start(handle, OUTSIDE);
      }
    }
    if (!context.members().equals(before)) {
      changes.persistMembers();
    }
  }

  /** Whether the node was removed and added again between two calls. */
  private boolean isReplaced(NodeHandle handle, ExternalCluster.Listed member) {
    return handle.process() == null && ids.getOrDefault(handle.node(), member.id()) != member.id();
  }

  private void admit(NodeId node) {
    changes.reserveEndpoint(node, OUTSIDE);
    context.addNode(node).admit();
  }

  /**
   * A restored directory brings its own members, so any node may start before a leader has listed
   * them.
   */
  public CompletableFuture<Outcome> start(CommandId id, OperatorCommand.StartWithFlags command) {
    reconcile();
    NodeId node = command.node();
    boolean isMember = context.members().contains(node);
    if (node.isClient()
        || (!isMember && cluster.members().isPresent() && !context.runningNodes().isEmpty())) {
      return Outcomes.fail(FailReason.WRONG_STATE, cluster.explain(Situation.NOT_A_MEMBER), node);
    }
    if (isMember && context.nodeHandle(node).isUpOrStarting()) {
      return Outcomes.fail(FailReason.WRONG_STATE, Explanation.ALREADY_RUNNING, node);
    }
    try {
      cluster.setFlags(node, command.flags());
    } catch (IOException e) {
      return Outcomes.fail(FailReason.BAD_ARGUMENT, Outcomes.reasonOf(e));
    }
    if (!isMember) {
      admit(node);
    }
    return processes.startManually(id, context.nodeHandle(node));
  }
}
