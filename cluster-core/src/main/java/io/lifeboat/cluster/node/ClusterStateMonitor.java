package io.lifeboat.cluster.node;

import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.Connectivity;
import io.lifeboat.cluster.quorum.ElectionWinner;
import io.lifeboat.cluster.quorum.InjectedDamage;
import io.lifeboat.cluster.quorum.Integrity;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.cluster.quorum.NodeState;
import io.lifeboat.cluster.quorum.StateVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * The conductor's {@link ClusterState}. Facts may come a moment late, so what the conductor does
 * itself takes precedence. It leaves out injected damage, which the cluster must find by itself.
 */
final class ClusterStateMonitor {
  private final AtomicReference<ClusterState> folded;

  ClusterStateMonitor(Algorithm algorithm) {
    folded = new AtomicReference<>(ClusterState.of(algorithm, List.of()));
  }

  /** Callable from any thread. */
  void onFact(Fact fact, long atMicros) {
    folded.updateAndGet(before -> before.next(fact, atMicros));
  }

  boolean isReportedToDiffer(NodeId node) {
    StateVerdict verdict = Objects.requireNonNull(folded.get()).damage().states().get(node);
    return verdict != null && verdict.integrity() != Integrity.INTACT;
  }

  /** The nodes that a fault has damaged, and that have been neither repaired nor removed since. */
  NodeSet withInjectedDamage() {
    return NodeSet.copyOf(
        Objects.requireNonNull(folded.get()).damage().injected().stream()
            .map(InjectedDamage::node)
            .toList());
  }

  ClusterState state(ClusterContext context, Predicate<NodeId> isDamaged) {
    ClusterState reported = Objects.requireNonNull(folded.get());
    Optional<NodeId> leader = context.leader().map(NodeHandle::node);
    MemberConfiguration configuration = currentConfiguration(reported.members(), leader);
    NodeMap<NodeState> nodes = NodeMap.empty();
    List<Member> members = new ArrayList<>();
    NodeSet suspects = NodeSet.NONE;
    for (NodeHandle handle : context.nodeHandles()) {
      NodeId node = handle.node();
      boolean hasRole = handle.process() != null || reported.isRecoveringAcceptor(node);
      nodes =
          nodes.with(
              node, handle.state().with(hasRole ? reported.node(node).role() : Role.INACTIVE));
      if (!handle.isRemoved()) {
        boolean votes = reported.algorithm() == Algorithm.PAXOS || isVoter(handle, configuration);
        members.add(new Member(node, votes ? MemberType.VOTER : MemberType.PROMOTABLE));
        suspects = handle.isLeaving() || isDamaged.test(node) ? suspects.plus(node) : suspects;
      }
    }
    return new ClusterState(
        reported.algorithm(),
        nodes,
        Membership.of(new MemberConfiguration(configuration.index(), members))
            .withChange(context.memberChange()),
        leader
            .map(node ->
                new ElectionWinner(
                    node, context.highestLeaderTerm(), context.hasReadyLeader(), false))
            .orElse(null),
        Connectivity.FULL
            .withOnlyCut(context.network.matrix().cutLinks())
            .withRefused(reported.links().refused()),
        KnownDamage.NONE.withDistrusted(suspects),
        context.system(),
        reported.workers());
  }

  /** The leader's configuration or, without a leader, the newest one. */
  private static MemberConfiguration currentConfiguration(
      Membership members, Optional<NodeId> leader) {
    return leader
        .map(members.reported()::get)
        .or(() ->
            members.reported().values().stream()
                .max(Comparator.comparingLong(MemberConfiguration::index)))
        .orElse(MemberConfiguration.NONE);
  }

  /** A node may end before it learns of its promotion, so the configuration takes precedence. */
  private static boolean isVoter(NodeHandle member, MemberConfiguration configuration) {
    return configuration
        .typeOf(member.node())
        .map(type -> type == MemberType.VOTER)
        .orElse(!member.isLearner());
  }
}
