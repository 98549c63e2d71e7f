package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The running nodes and their connections, real or in a forecast. It is the basis for the failure
 * margin. Two nodes are connected when neither direction is cut.
 *
 * @param members all voters, running or not
 * @param running the running members that are not frozen; others are ignored
 * @param cut the links that are cut, including the client's
 */
public record Topology(Set<NodeId> members, Set<NodeId> running, Set<Link> cut) {
  public Topology {
    NodeSet voting = NodeSet.copyOf(members);
    members = voting;
    running = NodeSet.copyOf(running).and(voting);
    cut = Set.copyOf(cut);
  }

  public int quorum() {
    return Quorum.of(members.size());
  }

  public boolean isLinked(NodeId a, NodeId b) {
    return !cut.contains(new Link(a, b)) && !cut.contains(new Link(b, a));
  }

  /**
   * The running members that this one can reach in both directions, itself included; empty when it
   * is not running.
   */
  public Set<NodeId> reachableFrom(NodeId node) {
    if (!running.contains(node)) {
      return NodeSet.NONE;
    }
    NodeSet reached = NodeSet.copyOf(running);
    for (NodeId other : cut.isEmpty() ? NodeSet.NONE : running) {
      reached = other.equals(node) || isLinked(node, other) ? reached : reached.minus(other);
    }
    return reached;
  }

  public boolean canReachQuorum(NodeId node) {
    return reachableFrom(node).size() >= quorum();
  }

  /**
   * The largest group of running members that are all connected with each other. Ties go to the
   * group with this leader, then to the one with the lowest numbers. With at most nine members all
   * subsets can be tried.
   */
  public Set<NodeId> largestGroup(@Nullable NodeId leader) {
    if (cut.isEmpty()) {
      return running;
    }
    List<NodeId> up = List.copyOf(running);
    Set<NodeId> best = Set.of();
    for (int subset = (1 << up.size()) - 1; subset > 0; subset--) {
      int count = Integer.bitCount(subset);
      if (count < best.size()) {
        continue;
      }
      Set<NodeId> group = selectSubset(up, subset);
      boolean better = count > best.size() || isPreferred(group, best, leader);
      if (better && isFullyConnected(group)) {
        best = group;
      }
    }
    return best;
  }

  private static boolean isPreferred(Set<NodeId> group, Set<NodeId> best, @Nullable NodeId leader) {
    boolean inGroup = leader != null && group.contains(leader);
    boolean inBest = leader != null && best.contains(leader);
    if (inGroup != inBest) {
      return inGroup;
    }
    List<NodeId> one = List.copyOf(group);
    List<NodeId> other = List.copyOf(best);
    for (int i = 0; i < one.size(); i++) {
      int order = one.get(i).compareTo(other.get(i));
      if (order != 0) {
        return order < 0;
      }
    }
    return false;
  }

  private static Set<NodeId> selectSubset(List<NodeId> from, int subset) {
    NodeSet picked = NodeSet.NONE;
    for (int i = 0; i < from.size(); i++) {
      picked = (subset & 1 << i) == 0 ? picked : picked.plus(from.get(i));
    }
    return picked;
  }

  private boolean isFullyConnected(Set<NodeId> group) {
    List<NodeId> nodes = List.copyOf(group);
    for (int i = 0; i < nodes.size(); i++) {
      for (int j = i + 1; j < nodes.size(); j++) {
        if (!isLinked(nodes.get(i), nodes.get(j))) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * How many members can work together: the largest fully connected group, or the members that the
   * leader reaches if they are more, because Raft only needs connections to the leader.
   */
  public int availableCount(@Nullable NodeId leader) {
    int reached = leader == null ? 0 : reachableFrom(leader).size();
    return Math.max(reached, largestGroup(leader).size());
  }

  public int margin(@Nullable NodeId leader) {
    return Quorum.margin(members.size(), availableCount(leader));
  }

  /** Whether all links between this node and the other members are cut in both directions. */
  public boolean isCutOff(NodeId node) {
    if (cut.isEmpty()) {
      return false;
    }
    List<NodeId> others = members.stream().filter(m -> !m.equals(node)).toList();
    List<NodeId> counted = others.isEmpty() ? List.of(NodeId.CLIENT) : others;
    return counted.stream()
        .allMatch(m -> cut.contains(new Link(node, m)) && cut.contains(new Link(m, node)));
  }

  /** Whether any of its links is cut in any direction, including the client's. */
  public boolean isPartlyCut(NodeId node) {
    return !cut.isEmpty()
        && cut.stream().anyMatch(link -> link.from().equals(node) || link.to().equals(node));
  }

  public Topology withRunning(NodeId node) {
    Set<NodeId> next = new HashSet<>(running);
    next.add(node);
    return new Topology(members, next, cut);
  }

  public Topology withoutRunning(NodeId node) {
    Set<NodeId> next = new HashSet<>(running);
    next.remove(node);
    return new Topology(members, next, cut);
  }

  /** Cuts all links between the two groups in both directions. */
  public Topology withCut(Collection<NodeId> groupA, Collection<NodeId> groupB) {
    Set<Link> next = new HashSet<>(cut);
    for (NodeId a : groupA) {
      for (NodeId b : groupB) {
        if (!a.equals(b)) {
          next.add(new Link(a, b));
          next.add(new Link(b, a));
        }
      }
    }
    return new Topology(members, running, next);
  }

  /** Cuts these links. */
  public Topology withCutLinks(Collection<Link> links) {
    Set<Link> next = new HashSet<>(cut);
    next.addAll(links);
    return new Topology(members, running, next);
  }

  /** Adds a running voter. */
  public Topology withMember(NodeId node) {
    Set<NodeId> next = new HashSet<>(members);
    next.add(node);
    return new Topology(next, running, cut).withRunning(node);
  }

  /** Removes this member. */
  public Topology withoutMember(NodeId node) {
    Set<NodeId> next = new HashSet<>(members);
    next.remove(node);
    return new Topology(next, running, cut).withoutRunning(node);
  }

  /** Cuts all links of this node, including the client's. */
  public Topology withIsolated(NodeId node) {
    List<NodeId> others = new ArrayList<>(members);
    others.add(NodeId.CLIENT);
    return withCut(List.of(node), others);
  }

  /** Restores all links of this node. */
  public Topology withRejoined(NodeId node) {
    Set<Link> next = new HashSet<>(cut);
    next.removeIf(link -> link.from().equals(node) || link.to().equals(node));
    return new Topology(members, running, next);
  }
}
