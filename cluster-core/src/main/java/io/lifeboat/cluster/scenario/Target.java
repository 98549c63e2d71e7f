package io.lifeboat.cluster.scenario;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The target of a step: names and roles. Each one chooses among the nodes that the earlier ones
 * left.
 */
public record Target(List<Selector> selectors) {
  static final Set<ByRole> ONE_RUNNING =
      Sets.immutableEnumSet(ByRole.LEADER, ByRole.FOLLOWER, ByRole.RANDOM);
  static final Set<ByRole> RUNNING =
      Sets.immutableEnumSet(
          ByRole.LEADER,
          ByRole.FOLLOWER,
          ByRole.CANDIDATE,
          ByRole.RANDOM,
          ByRole.MINORITY,
          ByRole.MAJORITY,
          ByRole.ALL);
  static final Set<ByRole> DOWN =
      Sets.immutableEnumSet(
          ByRole.KILLED, ByRole.ONE_KILLED, ByRole.STOPPED, ByRole.ALL_STOPPED, ByRole.QUARANTINED);

  private static final Set<Selector> STATES =
      ImmutableSet.of(
          ByRole.KILLED,
          ByRole.STOPPED,
          ByRole.ALL_STOPPED,
          ByRole.QUARANTINED,
          ByRole.FROZEN,
          ByRole.ISOLATED);

  public Target {
    selectors = List.copyOf(selectors);
  }

  /**
   * Whether the target includes "the rest", and so depends on the other nodes chosen for the step.
   */
  public boolean isTheRest() {
    return selectors.contains(ByRole.REST);
  }

  /** Whether the target is "every node in some state", which may rightly be none. */
  boolean mayBeEmpty() {
    return selectors.size() == 1 && STATES.contains(selectors.getFirst());
  }

  @Override
  public String toString() {
    return selectors.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  /** A name, a site or a role. */
  public sealed interface Selector {}

  /** This node or the client, whatever its state. */
  public record Named(NodeId node) implements Selector {
    @Override
    public String toString() {
      return node.value();
    }
  }

  /**
   * The members in a site, whatever their state.
   *
   * @param isOne whether the step takes only one node, which is the one with the best log
   */
  public record InSite(String site, boolean isOne) implements Selector {
    @Override
    public String toString() {
      return site;
    }
  }

  /** A role at the time of the step. */
  public enum ByRole implements Selector {
    /** The ready leader of the highest term. */
    LEADER,
    /** One running node that does not lead, chosen by the seed. */
    FOLLOWER,
    /** The running node that has last asked for votes, and still does. */
    CANDIDATE,
    /** One running node, chosen by the seed. */
    RANDOM,
    /** The largest minority, chosen by the seed among the running nodes. */
    MINORITY,
    /** The smallest majority, chosen by the seed among the running nodes. */
    MAJORITY,
    /** Every running node. */
    ALL,
    /** Every node that was killed and not started since. */
    KILLED,
    /** The first of those. */
    ONE_KILLED,
    /** Every node that was stopped gracefully and not started since. */
    STOPPED,
    /** Every node that was killed or stopped gracefully. */
    ALL_STOPPED,
    /** Every node that is quarantined. */
    QUARANTINED,
    FROZEN,
    ISOLATED,
    /** The member with the most up-to-date log, running or not, unless it is quarantined. */
    SURVIVOR,
    /** Every node that was not chosen yet. */
    REST,
    /** The node of the last event that a step waited for. */
    EVENT_NODE,
    /** The second node of that event. */
    EVENT_PEER;

    /** The name in the file. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String toString() {
      return word();
    }
  }
}
