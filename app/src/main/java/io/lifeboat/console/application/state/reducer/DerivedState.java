package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.NodeState;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ObservedNode.Contact;
import io.lifeboat.console.application.state.timeline.TimelineReducer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Updates the values that depend on several subjects, such as the status of the service. */
record DerivedState(StateBuilder builder) {
  /** Call this after a fact that affects leadership, links or the status of the service. */
  void update() {
    builder.cluster = builder.cluster.withUnreachable(builder.reachability.unreachable());
    Topology topology = builder.cluster.topology();
    builder.cluster.nodes().keySet().forEach(node -> updateNode(node, topology));
    builder.service = ServiceJudge.ofNodes(builder);
    updateTimeline();
  }

  private void updateNode(NodeId id, Topology topology) {
    ClusterState cluster = builder.cluster;
    NodeState node = cluster.node(id);
    NodeViewBuilder card = builder.nodes.builderFor(id);
    boolean hasExited = node.status() == NodeStatus.KILLED && card.statusReason != null;
    card.status = hasExited ? NodeStatus.STOPPED : node.status();
    card.role = node.role();
    card.term = node.term();
    card.ready = cluster.isReady(id);
    card.staleLeader =
        node.isAlive() && node.role() == Role.LEADER && node.term() < cluster.highestWonTerm();
    boolean cutOff = topology.isCutOff(id);
    card.contact =
        new Contact(
            cutOff,
            !cutOff && topology.isPartlyCut(id),
            cluster.links().isUnreachable(id),
            isSilent(id));
  }

  private void updateTimeline() {
    builder.timeline =
        builder.run.phase() == Phase.STOPPED
            ? TimelineReducer.onRunEnded(builder.timeline, builder.at)
            : TimelineReducer.updateLanes(
                builder.timeline,
                TimelineLanes.moments(builder.nodes.views(), builder.detection),
                TimelineLanes.leadership(builder.service, builder.cluster.elected()),
                builder.at,
                builder.sequence);
  }

  /** A trainee does not see cut links or frozen nodes, but can see which nodes do not respond. */
  void updateReachability(Fact.Suspicions f) {
    Reachability before = builder.reachability;
    Set<NodeId> running = new HashSet<>();
    for (ObservedNode node : builder.nodes.views()) {
      if (node.canParticipate()) {
        running.add(node.node());
      }
    }
    running.retainAll(builder.cluster.members().voters());
    builder.reachability =
        before.next(
            f.links(),
            running,
            Quorum.of(builder.cluster.members().voters().size()),
            builder.cluster.claimant(),
            builder.run.electionTimeoutMs(),
            builder.at);
    builder.structureChanged |=
        before.isComplete() != builder.reachability.isComplete()
            || !before.unreachable().equals(builder.reachability.unreachable())
            || builder.nodes.views().stream()
                .anyMatch(node -> node.contact().silent() != isSilent(node.node()));
  }

  private boolean isSilent(NodeId node) {
    return builder.reachability.isSilent(node, builder.run.electionTimeoutMs())
        || builder.cluster.links().isUnresponsive(node);
  }

  void updateDigestMatches() {
    for (ObservedNode node : builder.nodes.views()) {
      long index = builder.digests.index();
      String digest = builder.digests.digestOf(node.node());
      if (node.digestIndex() != index || !Objects.equals(node.digest(), digest)) {
        NodeViewBuilder card = builder.nodes.builderFor(node.node());
        card.digestIndex = index;
        card.digest = digest;
      }
    }
  }
}
