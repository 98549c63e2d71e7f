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
import io.lifeboat.console.application.state.timeline.TimelineReducer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Updates the values that depend on several subjects, such as the status of the service. */
record DerivedState(StateBuilder draft) {
  /** Call this after a fact that affects leadership, links or the status of the service. */
  void update() {
    draft.cluster = draft.cluster.withUnreachable(draft.reachability.unreachable());
    Topology topology = draft.cluster.topology();
    draft.cluster.nodes().keySet().forEach(node -> updateNode(node, topology));
    updateService();
    updateTimeline();
  }

  private void updateNode(NodeId id, Topology topology) {
    ClusterState cluster = draft.cluster;
    NodeState node = cluster.node(id);
    NodeViewBuilder card = draft.nodes.builderFor(id);
    boolean hasExited = node.status() == NodeStatus.KILLED && card.statusReason != null;
    card.status = hasExited ? NodeStatus.STOPPED : node.status();
    card.role = node.role();
    card.term = node.term();
    card.ready = cluster.isReady(id);
    card.staleLeader =
        node.isAlive() && node.role() == Role.LEADER && node.term() < cluster.highestWonTerm();
    card.cutOff = topology.isCutOff(id);
    card.partlyCut = !card.cutOff && topology.isPartlyCut(id);
    card.unreachable = cluster.links().isUnreachable(id);
    card.silent = isSilent(id);
  }

  private void updateService() {
    draft.service =
        LeaderResolver.service(
            draft.nodes.views(),
            draft.cluster,
            draft.run.phase() == Phase.RUNNING && !draft.run.unserved(),
            draft.degradation.isDegraded(),
            draft.run.surroundings().external().refusesWrites(),
            !draft.ledger.hidden() || draft.reachability.isComplete(),
            isIdle() ? null : draft.downSinceMicros);
  }

  private void updateTimeline() {
    draft.timeline =
        draft.run.phase() == Phase.STOPPED
            ? TimelineReducer.onRunEnded(draft.timeline, draft.at)
            : TimelineReducer.updateLanes(
                draft.timeline,
                LeaderResolver.moments(draft.nodes.views()),
                LeaderResolver.leadership(draft.service, draft.cluster.elected()),
                draft.at,
                draft.sequence);
  }

  /** A trainee does not see cut links or frozen nodes, but can see which nodes do not respond. */
  void updateReachability(Fact.Suspicions f) {
    Reachability before = draft.reachability;
    Set<NodeId> running = new HashSet<>();
    for (ObservedNode node : draft.nodes.views()) {
      if (node.canParticipate()) {
        running.add(node.node());
      }
    }
    running.retainAll(draft.cluster.members().voters());
    draft.reachability =
        before.next(
            f.links(),
            running,
            Quorum.of(draft.cluster.members().voters().size()),
            draft.cluster.claimant(),
            draft.run.electionTimeoutMs(),
            draft.at);
    draft.structureChanged |=
        before.isComplete() != draft.reachability.isComplete()
            || !before.unreachable().equals(draft.reachability.unreachable())
            || draft.nodes.views().stream()
                .anyMatch(node -> node.silent() != isSilent(node.node()));
  }

  private boolean isSilent(NodeId node) {
    return draft.reachability.isSilent(node, draft.run.electionTimeoutMs())
        || draft.cluster.links().isUnresponsive(node);
  }

  /** Without requests, nothing could end an outage, so the nodes alone decide the status. */
  private boolean isIdle() {
    return !draft.workload.enabled() && draft.client.inFlight() == 0;
  }

  void updateDigestMatches() {
    for (ObservedNode node : draft.nodes.views()) {
      long index = draft.digests.index();
      String digest = draft.digests.digestOf(node.node());
      if (node.digestIndex() != index || !Objects.equals(node.digest(), digest)) {
        NodeViewBuilder card = draft.nodes.builderFor(node.node());
        card.digestIndex = index;
        card.digest = digest;
      }
    }
  }
}
