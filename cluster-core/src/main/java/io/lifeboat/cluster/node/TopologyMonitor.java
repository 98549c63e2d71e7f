package io.lifeboat.cluster.node;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.Topology;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Builds the {@link Topology} of a running cluster from what its nodes have reported. */
final class TopologyMonitor {

  private final Map<NodeId, Fact.ConfigurationChanged> configurations = new ConcurrentHashMap<>();

  /** The nodes whose last role was a learner's. They stay learners while they are stopped. */
  private final Set<NodeId> promotable = ConcurrentHashMap.newKeySet();

  void onFact(Fact fact) {
    switch (fact) {
      case Fact.ConfigurationChanged changed -> configurations.put(changed.node(), changed);
      case Fact.NodeRemoved removed -> configurations.remove(removed.node());
      case Fact.HistoryRestarted _, Fact.QuorumRecovered _ -> configurations.clear();
      case Fact.RoleChanged changed when changed.role() == Role.PROMOTABLE ->
          promotable.add(changed.node());
      case Fact.RoleChanged changed when changed.role() != Role.INACTIVE ->
          promotable.remove(changed.node());
      default -> {
        // Other facts do not change who votes.
      }
    }
  }

  Topology topology(ClusterContext context, Predicate<NodeId> isDamaged) {
    boolean hasFixedMembers = context.config.algorithm() == Algorithm.PAXOS;
    List<Member> configuration = currentConfiguration(context);
    NodeSet voters = NodeSet.NONE;
    NodeSet learners = NodeSet.NONE;
    NodeSet suspects = NodeSet.NONE;
    for (NodeId node : context.members()) {
      NodeHandle member = context.nodeHandle(node);
      boolean learns =
          hasFixedMembers ? promotable.contains(node) : isLearner(member, configuration);
      voters = hasFixedMembers || !learns ? voters.plus(node) : voters;
      learners = learns ? learners.plus(node) : learners;
      if (member.isLeaving() || member.isQuarantined() || isDamaged.test(node)) {
        suspects = suspects.plus(node);
      }
    }
    NodeSet running =
        NodeSet.copyOf(context.runningNodes().stream().map(each -> each.node()).toList());
    return new Topology(voters, learners, running, context.network.matrix().cutLinks(), suspects);
  }

  /** The leader's configuration or, without a leader, the newest one. */
  private List<Member> currentConfiguration(ClusterContext context) {
    return context
        .leader()
        .map(leader -> configurations.get(leader.node()))
        .or(
            () ->
                configurations.values().stream()
                    .max(Comparator.comparingLong(Fact.ConfigurationChanged::index)))
        .map(Fact.ConfigurationChanged::members)
        .orElse(List.of());
  }

  /** A node may end before it learns of its promotion, so the configuration takes precedence. */
  private static boolean isLearner(NodeHandle member, List<Member> configuration) {
    return configuration.stream()
        .filter(listed -> listed.node().equals(member.node()))
        .findFirst()
        .map(listed -> listed.type() != MemberType.VOTER)
        .orElse(member.isLearner());
  }
}
