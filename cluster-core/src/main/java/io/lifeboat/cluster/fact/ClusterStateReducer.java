package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.quorum.Connectivity;
import io.lifeboat.cluster.quorum.ElectionWinner;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.quorum.Membership;
import java.util.List;
import java.util.Objects;

/** Says what each fact changes in a {@link ClusterState}. */
final class ClusterStateReducer {
  private ClusterStateReducer() {}

  static ClusterState next(ClusterState state, Fact fact, long at) {
    Membership members = state.members();
    Connectivity links = state.links();
    KnownDamage damage = state.damage();
    return switch (fact) {
      case Fact.NodeLevels f when state.nodes().containsKey(f.node()) ->
          withTerm(state, f.node(), f.term()).with(members.withCommit(f.node(), f.commitIndex()));
      case Fact.ClusterStarting f ->
          ClusterState.of(f.engine().algorithm(), f.nodes())
              .with(KnownDamage.none(f.engine().isExternal()))
              .with(Objects.requireNonNullElse(f.system(), SystemDescription.NONE));

      case Fact.SystemChanged f -> state.with(f.system());
      case Fact.LeaseTimesSet _, Fact.WorkerChanged _, Fact.WorkersRemoved _ ->
          state.with(state.workers().next(fact));
      case Fact.NodeStarting f -> onStarting(state, f.node());
      case Fact.NodeStarted f -> onStarted(state, f);
      case Fact.NodeFrozen f -> withStatus(state, f.node(), NodeStatus.FROZEN);
      case Fact.NodeUnfrozen f -> withStatus(state, f.node(), NodeStatus.RUNNING);
      case Fact.NodeStartRefused f -> withoutProcess(state, f.node(), NodeStatus.STOPPED);
      case Fact.NodeStopped f -> withoutProcess(state, f.node(), NodeStatus.STOPPED);
      case Fact.NodeKilled f -> withoutProcess(state, f.node(), NodeStatus.KILLED);
      case Fact.NodeDied f -> withoutProcess(state, f.node(), NodeStatus.KILLED);
      case Fact.NodeQuarantined f -> withoutProcess(state, f.node(), NodeStatus.QUARANTINED);

      case Fact.TermAdvanced f -> withTerm(state, f.node(), f.term());
      case Fact.RoleChanged f -> withRole(state, f.node(), f.role(), f.term());
      case Fact.LeaderElected f ->
          onElected(withRole(state, f.node(), Role.LEADER, f.term()), f.node(), f.term(), false);
      case Fact.LeaderReady f -> onElected(state, f.node(), f.term(), true);
      case Fact.SteppedDown f -> onSteppedDown(state, f.node(), f.term());

      case Fact.ConfigurationChanged f ->
          state.with(members.withReport(f.node(), new MemberConfiguration(f.index(), f.members())));
      case Fact.CommandRequested f when members.change() == null ->
          state.with(members.withChange(Membership.Change.of(f.id(), f.command())));
      case Fact.CommandCompleted f
          when members.change() != null && members.change().command().equals(f.id()) ->
          state.with(members.withChange(null));
      case Fact.NodeRemoved f -> onRemoved(state, f.node());
      case Fact.QuorumRecovered f -> onQuorumRecovered(state, f);
      case Fact.HistoryRestarted _ -> onHistoryRestarted(state);

      case Fact.LinkCut f -> state.with(links.withCut(new Link(f.from(), f.to()), true));
      case Fact.LinkHealed f -> state.with(links.withCut(new Link(f.from(), f.to()), false));
      case Fact.Certificates f -> state.with(links.withRefused(f.refused()));
      case Fact.NodesHosted f -> state.with(links.withHosts(f.hosts()));
      case Fact.HostClock f -> state.with(links.withLostHost(f.host(), !f.answers()));
      case Fact.NodeAnswering f when state.node(f.node()).status() == NodeStatus.RUNNING ->
          state.with(links.withSilent(f.node(), !f.answers()));

      case Fact.FaultChanged f -> state.with(DamageReducer.onFault(damage, f, at));
      case Fact.DamageFound f -> state.with(DamageReducer.onFound(damage, f, at));
      case Fact.NodeScrubbed f -> state.with(DamageReducer.onScanned(damage, f, at));
      case Fact.ReplicasAgree f -> state.with(DamageReducer.onAgreement(damage, f, at));
      case Fact.ReplicasDiffer f -> state.with(DamageReducer.onDifference(damage, f));
      case Fact.RepairChanged f -> state.with(DamageReducer.onRepair(damage, f, state.algorithm()));
      default -> state;
    };
  }

  private static ClusterState withStatus(ClusterState state, NodeId node, NodeStatus status) {
    return state
        .with(node, state.node(node).with(status))
        .with(state.links().withSilent(node, false));
  }

  /** A leader that is killed does not step down. */
  private static ClusterState withoutProcess(ClusterState state, NodeId node, NodeStatus status) {
    return onSteppedDown(withStatus(state, node, status), node, Long.MAX_VALUE);
  }

  private static ClusterState onStarting(ClusterState state, NodeId node) {
    return withRole(withoutProcess(state, node, NodeStatus.STARTING), node, Role.INACTIVE, 0)
        .with(DamageReducer.onStarting(state.damage(), node));
  }

  private static ClusterState onStarted(ClusterState state, Fact.NodeStarted f) {
    return state
        .with(f.node(), state.node(f.node()).with(NodeStatus.RUNNING).withTermAtLeast(f.term()))
        .with(state.damage().withFiles(f.node(), files -> files.withWiped(false)));
  }

  private static ClusterState withTerm(ClusterState state, NodeId node, long term) {
    return state.with(node, state.node(node).withTerm(term));
  }

  private static ClusterState withRole(ClusterState state, NodeId node, Role role, long term) {
    if (role == Role.INACTIVE && state.isRecoveringAcceptor(node)) {
      return state; // a restart does not give its vote back
    }
    ClusterState next = state.with(node, state.node(node).with(role).withTermAtLeast(term));
    return role == Role.LEADER ? next : onSteppedDown(next, node, term);
  }

  private static ClusterState onElected(
      ClusterState state, NodeId node, long term, boolean isReady) {
    boolean becomesReady =
        isReady && term == state.highestWonTerm() && node.equals(state.claimant());
    return term > state.highestWonTerm() || becomesReady
        ? state.withElected(new ElectionWinner(node, term, isReady, false))
        : state;
  }

  private static ClusterState onSteppedDown(ClusterState state, NodeId node, long term) {
    return node.equals(state.claimant()) && term >= state.highestWonTerm()
        ? state.withElected(new ElectionWinner(node, state.highestWonTerm(), false, true))
        : state;
  }

  private static ClusterState onRemoved(ClusterState state, NodeId node) {
    ClusterState ended = withoutProcess(state, node, NodeStatus.REMOVED);
    return ended
        .with(node, ended.node(node).with(Role.INACTIVE))
        .with(state.members().withoutReportOf(node))
        .with(DamageReducer.onRemoved(state.damage(), node));
  }

  private static ClusterState onQuorumRecovered(ClusterState state, Fact.QuorumRecovered f) {
    ClusterState next = state;
    for (NodeId node : f.retired()) {
      next = onRemoved(next, node);
    }
    return withFounders(next, List.of(f.node()));
  }

  /** The new history may use lower terms. */
  private static ClusterState onHistoryRestarted(ClusterState state) {
    ClusterState next = state.withElected(null);
    for (NodeId node : state.nodes().keySet()) {
      next = withTerm(next, node, 0).with(next.damage().withoutStateOf(node));
    }
    return withFounders(next, List.copyOf(state.members().voters()));
  }

  /** Their first configuration may have a lower index than the last committed one. */
  private static ClusterState withFounders(ClusterState state, List<NodeId> voters) {
    return state.with(Membership.of(MemberConfiguration.initial(voters)));
  }
}
