package io.lifeboat.cluster.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A target that is given by its role in the cluster, in a scenario or at the console. */
public enum TargetRole {
  /** One candidate, at random. */
  ONE,
  /** The largest minority of voters, at random. */
  MINORITY,
  /** The smallest majority of voters, at random. */
  MAJORITY,
  LEADER,
  /** Every voter except the leader; none when there is no leader. */
  FOLLOWERS,
  /** Every candidate, learners included. */
  ALL;

  /**
   * What the choice needs to know of a cluster.
   *
   * @param candidates the nodes that may be chosen, ordered by number
   * @param voters all voters, including those that may not be chosen
   */
  public record View(List<NodeId> candidates, Set<NodeId> voters, @Nullable NodeId leader) {
    /** The candidates that vote. */
    public List<NodeId> voting() {
      return candidates.stream().filter(voters::contains).toList();
    }

    public int majority() {
      return Quorum.of(voters.size());
    }

    public int minority() {
      return voters.size() - majority();
    }
  }

  /** The nodes of this role, ordered by number; none when there are too few. */
  public List<NodeId> choose(View cluster, Random random) {
    NodeId leader = cluster.leader();
    return switch (this) {
      case ONE -> draw(1, cluster.candidates(), random);
      case MINORITY -> draw(cluster.minority(), cluster.voting(), random);
      case MAJORITY -> draw(cluster.majority(), cluster.voting(), random);
      case LEADER -> cluster.voting().stream().filter(node -> node.equals(leader)).toList();
      case FOLLOWERS ->
          cluster.voting().stream().filter(node -> leader != null && !node.equals(leader)).toList();
      case ALL -> cluster.candidates();
    };
  }

  private static List<NodeId> draw(int count, List<NodeId> from, Random random) {
    if (from.isEmpty() || from.size() < count) {
      return List.of();
    }
    List<NodeId> shuffled = new ArrayList<>(from);
    Collections.shuffle(shuffled, random);
    return shuffled.stream().limit(count).sorted().toList();
  }
}
