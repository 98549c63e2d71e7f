package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.timeline.TimelineReducer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Updates the values that depend on several subjects, such as the status of the service. */
record DerivedState(StateBuilder draft) {
  /** Call this after a fact that affects leadership, links or the status of the service. */
  void update() {
    updateResponsiveness();
    Set<NodeId> running = runningNodes();
    Set<Link> cut = draft.run.surroundings().unusableLinks(draft.links.cut());
    draft.members = MembersReducer.updateCurrent(draft.members, draft.knownLeader(), running, cut);
    Topology topology = new Topology(draft.members.voters(), running, cut);
    updateIsolation(topology);
    updateService(topology);
    updateTimeline();
  }

  private void updateResponsiveness() {
    for (NodeView node : draft.nodes.views()) {
      if (node.status() != NodeStatus.RUNNING
          && draft.run.surroundings().silent().contains(node.node())) {
        draft.setSurroundings(
            draft.run.surroundings().withResponsive(node.node(), true)); // that process has ended
      }
      boolean unreachable =
          draft.reachability.unreachable().contains(node.node())
              || draft.run.surroundings().isUnresponsive(node.node());
      boolean silent = isSilent(node);
      if (silent != node.silent()) {
        draft.nodes.update(node.node(), card -> card.silent = silent);
      }
      if (unreachable != node.unreachable()) {
        draft.nodes.update(node.node(), card -> card.unreachable = unreachable);
      }
    }
  }

  private void updateIsolation(Topology topology) {
    long highestTerm = draft.elected == null ? 0 : draft.elected.term();
    for (NodeView node : draft.nodes.views()) {
      boolean alive = node.status().isUp() || node.status() == NodeStatus.FROZEN;
      boolean cutOff = topology.isCutOff(node.node());
      boolean partlyCut = !cutOff && topology.isPartlyCut(node.node());
      boolean stale = alive && node.role() == Role.LEADER && node.term() < highestTerm;
      if (cutOff != node.cutOff()
          || partlyCut != node.partlyCut()
          || stale != node.staleLeader()
          || (stale && node.ready())) {
        NodeViewBuilder card = draft.nodes.builderFor(node.node());
        card.cutOff = cutOff;
        card.partlyCut = partlyCut;
        card.staleLeader = stale;
        card.ready = card.ready && !stale;
      }
    }
  }

  private void updateService(Topology topology) {
    draft.service =
        LeaderResolver.service(
            draft.nodes.views(),
            topology,
            draft.elected,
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
                LeaderResolver.leadership(draft.service, draft.elected),
                draft.at,
                draft.sequence);
  }

  /** A trainee does not see cut links or frozen nodes, but can see which nodes do not respond. */
  void updateReachability(Fact.Suspicions f) {
    Reachability before = draft.reachability;
    Set<NodeId> running = new HashSet<>();
    for (NodeView node : draft.nodes.views()) {
      if (node.canParticipate()) {
        running.add(node.node());
      }
    }
    running.retainAll(draft.members.voters());
    draft.reachability =
        before.next(
            f.links(),
            running,
            Quorum.of(draft.members.voters().size()),
            draft.knownLeader(),
            draft.run.electionTimeoutMs(),
            draft.at);
    draft.structureChanged |=
        before.isComplete() != draft.reachability.isComplete()
            || !before.unreachable().equals(draft.reachability.unreachable())
            || draft.nodes.views().stream().anyMatch(node -> node.silent() != isSilent(node));
  }

  private boolean isSilent(NodeView node) {
    return draft.reachability.isSilent(node.node(), draft.run.electionTimeoutMs())
        || draft.run.surroundings().isUnresponsive(node.node());
  }

  /** Without requests, nothing could end an outage, so the nodes alone decide the status. */
  private boolean isIdle() {
    return !draft.workload.enabled() && draft.client.inFlight() == 0;
  }

  void updateDigestMatches() {
    for (NodeView node : draft.nodes.views()) {
      long index = draft.digests.index();
      String digest = draft.digests.digestOf(node.node());
      if (node.digestIndex() != index || !Objects.equals(node.digest(), digest)) {
        NodeViewBuilder card = draft.nodes.builderFor(node.node());
        card.digestIndex = index;
        card.digest = digest;
      }
    }
  }

  private Set<NodeId> runningNodes() {
    NodeSet running = NodeSet.NONE;
    for (NodeView node : draft.nodes.views()) {
      running =
          node.canCountTowardQuorum(draft.run.algorithm()) ? running.plus(node.node()) : running;
    }
    return running;
  }
}
