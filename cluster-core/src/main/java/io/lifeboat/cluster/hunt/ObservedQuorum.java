package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who votes, runs and reaches whom, according to the facts. It shares no code with the cluster's
 * own quorum logic, because it is used to check that logic.
 */
final class ObservedQuorum {
  private final Map<NodeId, List<NodeId>> configurations = new HashMap<>();
  private final Set<NodeId> up = new HashSet<>();
  private final Set<Link> cut = new HashSet<>();
  private final Set<Link> withoutAppends = new HashSet<>();
  private List<NodeId> voters = List.of();
  private @Nullable NodeId leader;

  void accept(Fact fact) {
    switch (fact) {
      case Fact.ClusterStarting f -> voters = f.nodes();
      case Fact.NodeStarting f -> up.add(f.node());
      case Fact.NodeUnfrozen f -> up.add(f.node());
      case Fact.NodeStartRefused f -> up.remove(f.node());
      case Fact.NodeStopped f -> up.remove(f.node());
      case Fact.NodeKilled f -> up.remove(f.node());
      case Fact.NodeFrozen f -> up.remove(f.node());
      case Fact.NodeQuarantined f -> up.remove(f.node());
      case Fact.NodeRemoved f -> up.remove(f.node());
      case Fact.LinkCut f -> cut.add(new Link(f.from(), f.to()));
      case Fact.LinkHealed f -> cut.remove(new Link(f.from(), f.to()));
      case Fact.LinkDisturbed f when f.disturbances().stream().anyMatch(ObservedQuorum::blocks) ->
          withoutAppends.add(new Link(f.from(), f.to()));
      case Fact.LinkDisturbed f -> withoutAppends.remove(new Link(f.from(), f.to()));
      case Fact.LeaderElected f -> leader = f.node();
      case Fact.QuorumRecovered f -> {
        leader = f.node();
        configurations.put(f.node(), List.of(f.node()));
      }
      case Fact.ConfigurationChanged f ->
          configurations.put(
              f.node(),
              f.members().stream()
                  .filter(member -> member.type() == MemberType.VOTER)
                  .map(Member::node)
                  .toList());
      default -> {
        // Other facts do not change the quorum.
      }
    }
    voters = configurations.getOrDefault(leader, voters);
  }

  private static boolean blocks(LinkDisturbance disturbance) {
    return disturbance.touches(MessageKind.APPEND)
        && (disturbance.hold() || disturbance.effect().cut());
  }

  /** The voters in the configuration of the last leader. */
  List<NodeId> voters() {
    return voters;
  }

  /** The node that was elected last. */
  @Nullable NodeId leader() {
    return leader;
  }

  boolean isUp(NodeId node) {
    return up.contains(node);
  }

  boolean exists() {
    return existsAmong(voters);
  }

  /** Whether there is a quorum, and none if this node stops. */
  boolean needs(NodeId node) {
    return exists() && !existsAmong(voters.stream().filter(other -> !other.equals(node)).toList());
  }

  private boolean existsAmong(List<NodeId> nodes) {
    List<NodeId> running = nodes.stream().filter(up::contains).toList();
    return running.stream()
        .mapToLong(one -> running.stream().filter(to -> sends(one, to) && sends(to, one)).count())
        .anyMatch(reached -> 2 * reached > voters.size());
  }

  private boolean sends(NodeId from, NodeId to) {
    return from.equals(to)
        || !(cut.contains(new Link(from, to)) || withoutAppends.contains(new Link(from, to)));
  }
}
