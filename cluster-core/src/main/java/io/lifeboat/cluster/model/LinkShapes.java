package io.lifeboat.cluster.model;

import com.google.common.collect.ImmutableSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The named partitions (Jepsen's nemeses) as sets of cut links. The same members always give the
 * same partition, so the preview and the fault agree.
 */
public final class LinkShapes {

  /** With fewer members no link needs to be cut. */
  public static final int LEAST_FOR_RING = 4;

  private LinkShapes() {}

  /** All links from one group to the other. The groups may overlap. */
  public static Set<Link> oneWay(Collection<NodeId> from, Collection<NodeId> to) {
    Set<Link> links = new HashSet<>();
    for (NodeId sender : from) {
      for (NodeId receiver : to) {
        if (!sender.equals(receiver)) {
          links.add(new Link(sender, receiver));
        }
      }
    }
    return ImmutableSet.copyOf(links);
  }

  /** All links between the two groups, in both directions. */
  public static Set<Link> between(Collection<NodeId> groupA, Collection<NodeId> groupB) {
    Set<Link> links = new HashSet<>(oneWay(groupA, groupB));
    links.addAll(oneWay(groupB, groupA));
    return ImmutableSet.copyOf(links);
  }

  /**
   * The half with the lower numbers when this node is the bridge. If the halves differ, it is the
   * smaller one.
   */
  public static List<NodeId> lowerHalf(Collection<NodeId> members, NodeId bridge) {
    List<NodeId> others = members.stream().filter(m -> !m.equals(bridge)).sorted().toList();
    return others.subList(0, others.size() / 2);
  }

  /** The half with the higher numbers when this node is the bridge. */
  public static List<NodeId> upperHalf(Collection<NodeId> members, NodeId bridge) {
    List<NodeId> others = members.stream().filter(m -> !m.equals(bridge)).sorted().toList();
    return others.subList(others.size() / 2, others.size());
  }

  /** Cuts the links between the two halves. The bridge reaches both. */
  public static Set<Link> bridge(Collection<NodeId> members, NodeId bridge) {
    return between(lowerHalf(members, bridge), upperHalf(members, bridge));
  }

  /**
   * How many members each one reaches in the majorities ring, itself included. It reaches equally
   * many neighbours on both sides, so that links work in both directions, and at least a majority.
   */
  public static int seenInRing(int members) {
    return 2 * (Quorum.of(members) / 2) + 1;
  }

  /**
   * Arranges the members in a ring by their numbers. Each reaches only its nearest neighbours, so
   * all reach a majority, and no two reach the same one.
   */
  public static Set<Link> majoritiesRing(Collection<NodeId> members) {
    List<NodeId> ring = members.stream().sorted().toList();
    int reach = seenInRing(ring.size()) / 2;
    Set<Link> links = new HashSet<>();
    for (int i = 0; i < ring.size(); i++) {
      for (int j = 0; j < ring.size(); j++) {
        int apart = Math.abs(i - j);
        if (Math.min(apart, ring.size() - apart) > reach) {
          links.add(new Link(ring.get(i), ring.get(j)));
        }
      }
    }
    return ImmutableSet.copyOf(links);
  }

  /**
   * Groups without a majority: the leader alone, and the other members in two halves. No node can
   * win when votes between the groups are lost.
   */
  public static List<List<NodeId>> splitVoteGroups(Collection<NodeId> voters, NodeId leader) {
    return List.of(List.of(leader), lowerHalf(voters, leader), upperHalf(voters, leader));
  }
}
