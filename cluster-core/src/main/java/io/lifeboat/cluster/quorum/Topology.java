package io.lifeboat.cluster.quorum;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkShapes;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.Quorum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster, their links and their copies of the data, now or in a forecast. The
 * cluster and the console each build one from what they know, and ask it all questions about
 * quorums. Two nodes are connected when neither direction is cut.
 *
 * @param voters the members that determine the size of a majority, running or not
 * @param learners the members that have not caught up since they started empty. They neither vote
 *     nor count as a copy. Paxos has fixed members, so its learners are also among the voters
 * @param running the voters that run, are not frozen and may vote; others are ignored
 * @param cut the links that are cut, including the client's
 * @param suspects the members whose copy is damaged, or is about to be given up
 */
public record Topology(
    Set<NodeId> voters,
    Set<NodeId> learners,
    Set<NodeId> running,
    Set<Link> cut,
    Set<NodeId> suspects) {

  public Topology {
    voters = NodeSet.copyOf(voters);
    learners = NodeSet.copyOf(learners);
    running = NodeSet.copyOf(running).and(NodeSet.copyOf(voters)).minusAll(learners);
    cut = ImmutableSet.copyOf(cut);
    suspects = NodeSet.copyOf(suspects);
  }

  /** A cluster without learners and without damage. */
  public Topology(Set<NodeId> voters, Set<NodeId> running, Set<Link> cut) {
    this(voters, NodeSet.NONE, running, cut, NodeSet.NONE);
  }

  // Quorum

  public int quorum() {
    return Quorum.of(voters.size());
  }

  /** Whether some voter reaches a majority, so that it can lead. */
  public boolean hasQuorum() {
    return running.stream().anyMatch(this::canReachQuorum);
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
   * The voters that can work together. A leader needs only its own links, so these are the voters
   * that it reaches if they are a majority. Otherwise a fully connected majority is preferred to
   * one that depends on a single node. Without a quorum, it is the group that comes closest.
   */
  public Set<NodeId> workingGroup(@Nullable NodeId leader) {
    if (leader != null && canReachQuorum(leader)) {
      return reachableFrom(leader);
    }
    Set<NodeId> group = largestGroup(leader);
    return group.size() >= quorum()
        ? group
        : running.stream()
            .map(this::reachableFrom)
            .max(Comparator.comparingInt(Set::size))
            .orElse(group);
  }

  /** How many voters can work together, under this leader or under another one. */
  public int availableCount(@Nullable NodeId leader) {
    return Math.max(workingGroup(leader).size(), largestGroup(leader).size());
  }

  /**
   * How many more voters may fail, whichever they are; negative without a quorum. It is below the
   * number of spare voters if they depend on one of them to reach each other.
   */
  public int margin(@Nullable NodeId leader) {
    int spare = Quorum.margin(voters.size(), availableCount(leader));
    int certain = Math.max(0, Quorum.margin(voters.size(), largestGroup(leader).size()));
    int margin = spare;
    while (margin > certain && !survives(margin)) {
      margin--;
    }
    return margin;
  }

  private boolean survives(int failures) {
    return Sets.combinations(running, running.size() - failures).stream()
        .allMatch(left -> new Topology(voters, left, cut).hasQuorum());
  }

  /** The margin for a client. It is negative if none of the voters that it reaches could lead. */
  public int marginForClient(@Nullable NodeId leader, Predicate<NodeId> isReached) {
    int most =
        running.stream()
            .filter(isReached)
            .mapToInt(node -> reachableFrom(node).size())
            .max()
            .orElse(0);
    return most >= quorum() ? margin(leader) : Quorum.margin(voters.size(), most);
  }

  /** Whether all links between this node and the other members are cut in both directions. */
  public boolean isCutOff(NodeId node) {
    if (cut.isEmpty()) {
      return false;
    }
    List<NodeId> others = voters.stream().filter(m -> !m.equals(node)).toList();
    List<NodeId> counted = others.isEmpty() ? List.of(NodeId.CLIENT) : others;
    return counted.stream()
        .allMatch(m -> cut.contains(new Link(node, m)) && cut.contains(new Link(m, node)));
  }

  /** Whether any of its links is cut in any direction, including the client's. */
  public boolean isPartlyCut(NodeId node) {
    return !cut.isEmpty()
        && cut.stream().anyMatch(link -> link.from().equals(node) || link.to().equals(node));
  }

  // Copies

  /**
   * The voters with an undamaged copy, running or not. One of them may lack recent writes, but a
   * majority of the voters has them all (Raft §5.4).
   */
  public NodeSet intactCopies() {
    return NodeSet.copyOf(voters).minusAll(learners).minusAll(suspects);
  }

  /** Whether the intact copies certainly contain every acknowledged write. */
  public boolean hasIntactMajority() {
    return intactCopies().size() >= quorum();
  }

  public boolean isLastCopy(NodeId node) {
    return intactCopies().equals(NodeSet.NONE.plus(node));
  }

  /** The other intact copies that run and are connected with this node, which need not run. */
  public NodeSet sourcesFor(NodeId node) {
    return NodeSet.copyOf(
        intactCopies().minus(node).stream()
            .filter(other -> running.contains(other) && isLinked(node, other))
            .toList());
  }

  // Forecasts

  public Topology withSuspects(Collection<NodeId> more) {
    return new Topology(
        voters, learners, running, cut, NodeSet.copyOf(suspects).or(NodeSet.copyOf(more)));
  }

  public Topology withOnlySuspects(Set<NodeId> nodes) {
    return new Topology(voters, learners, running, cut, nodes);
  }

  public Topology withRunning(NodeId node) {
    return new Topology(voters, learners, NodeSet.copyOf(running).plus(node), cut, suspects);
  }

  public Topology withoutRunning(NodeId node) {
    return new Topology(voters, learners, NodeSet.copyOf(running).minus(node), cut, suspects);
  }

  /** Cuts these links, and restores all others. */
  public Topology withOnlyCut(Set<Link> links) {
    return new Topology(voters, learners, running, links, suspects);
  }

  /** Cuts all links between the two groups in both directions. */
  public Topology withCut(Collection<NodeId> groupA, Collection<NodeId> groupB) {
    return withCutLinks(LinkShapes.between(groupA, groupB));
  }

  /** Cuts these links. */
  public Topology withCutLinks(Collection<Link> links) {
    Set<Link> next = new HashSet<>(cut);
    next.addAll(links);
    return withOnlyCut(next);
  }

  /** Adds a running voter that has caught up. */
  public Topology withMember(NodeId node) {
    return withVoters(NodeSet.copyOf(voters).plus(node), node).withRunning(node);
  }

  /** Removes this member. */
  public Topology withoutMember(NodeId node) {
    return withVoters(NodeSet.copyOf(voters).minus(node), node);
  }

  private Topology withVoters(NodeSet next, NodeId changed) {
    return new Topology(
        next,
        NodeSet.copyOf(learners).minus(changed),
        running,
        cut,
        NodeSet.copyOf(suspects).minus(changed));
  }

  /** Cuts all links of this node, including the client's. */
  public Topology withIsolated(NodeId node) {
    List<NodeId> others = new ArrayList<>(voters);
    others.addAll(learners);
    others.add(NodeId.CLIENT);
    return withCut(List.of(node), others);
  }

  /** Restores all links of this node. */
  public Topology withRejoined(NodeId node) {
    Set<Link> next = new HashSet<>(cut);
    next.removeIf(link -> link.from().equals(node) || link.to().equals(node));
    return withOnlyCut(next);
  }
}
