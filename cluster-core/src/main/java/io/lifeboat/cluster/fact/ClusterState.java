package io.lifeboat.cluster.fact;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.quorum.Connectivity;
import io.lifeboat.cluster.quorum.ElectionWinner;
import io.lifeboat.cluster.quorum.KnownDamage;
import io.lifeboat.cluster.quorum.MemberConfiguration;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.cluster.quorum.NodeState;
import io.lifeboat.cluster.quorum.SiteOutlook;
import io.lifeboat.cluster.quorum.Topology;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Who runs, who votes, who leads, which links work and which copies are suspect: an immutable fold
 * of facts (decision 35). It is in this package because {@link FailoverTracker} needs it.
 *
 * @param nodes all nodes of the run, including removed ones
 * @param elected null before the first election of a history
 */
public record ClusterState(
    Algorithm algorithm,
    NodeMap<NodeState> nodes,
    Membership members,
    @Nullable ElectionWinner elected,
    Connectivity links,
    KnownDamage damage,
    SystemDescription system,
    WorkersState workers) {
  /** The state before any fact. */
  public static final ClusterState BLANK = of(Algorithm.RAFT, List.of());

  /** A cluster of voters that have not started yet. */
  public static ClusterState of(Algorithm algorithm, List<NodeId> voters) {
    return new ClusterState(
        algorithm,
        NodeMap.copyOf(Maps.toMap(voters, _ -> NodeState.NEW)),
        Membership.of(MemberConfiguration.initial(voters)),
        null,
        Connectivity.FULL,
        KnownDamage.NONE,
        SystemDescription.NONE,
        WorkersState.NONE);
  }

  /** The state after another fact; the same object when the fact changes nothing. */
  public ClusterState next(Fact fact, long atMicros) {
    ClusterState next = ClusterStateReducer.next(this, fact, atMicros);
    return next.equals(this) ? this : next.resolveMembers();
  }

  /** The state for someone who sees no faults, but that these nodes are not heard. */
  public ClusterState withUnreachable(Collection<NodeId> unreachable) {
    return links.unreachable().equals(NodeSet.copyOf(unreachable))
        ? this
        : with(links.withUnreachable(unreachable)).resolveMembers();
  }

  private ClusterState resolveMembers() {
    return with(members.resolve(claimant(), available(), links.unusableLinks()));
  }

  // Nodes

  public NodeState node(NodeId node) {
    return nodes.getOrDefault(node, NodeState.NEW);
  }

  /** The node's status, with a process that does not answer counted as frozen. */
  public NodeStatus effectiveStatus(NodeId node) {
    return links.silent().contains(node) ? NodeStatus.FROZEN : node(node).status();
  }

  /** The nodes that have not been removed. One that is joining may be in no configuration yet. */
  public NodeSet presentNodes() {
    return select(node -> node(node).status() != NodeStatus.REMOVED);
  }

  /** Whether a node's data is known to be damaged, or a visible fault has damaged it. */
  public boolean isDamaged(NodeId node) {
    return switch (node(node).status()) {
      case NEW, REMOVED -> false;
      case QUARANTINED -> true;
      case STARTING, RUNNING, FROZEN, STOPPED, KILLED -> damage.isDamaged(node);
    };
  }

  /** A wiped Paxos acceptor stays a member while it recovers, but does not vote. */
  public boolean isRecoveringAcceptor(NodeId node) {
    return algorithm == Algorithm.PAXOS && node(node).role() == Role.PROMOTABLE;
  }

  private NodeSet available() {
    return select(node ->
        NodeState.canParticipate(node(node).status(), node(node).role())
            && !links.isUnreachable(node)
            && !system.isDark(node)
            && !isRecoveringAcceptor(node));
  }

  public NodeSet select(Predicate<NodeId> condition) {
    NodeSet selected = NodeSet.NONE;
    for (NodeId node : nodes.keySet()) {
      selected = condition.test(node) ? selected.plus(node) : selected;
    }
    return selected;
  }

  public Topology topology() {
    return new Topology(
        members.voters(),
        select(this::isRecoveringAcceptor).or(NodeSet.copyOf(members.learners())),
        available(),
        links.unusableLinks(),
        select(this::isDamaged).or(damage.endangered()));
  }

  public SiteOutlook sites() {
    return new SiteOutlook(system, topology());
  }

  // The leader

  /** The winner of the highest term until it ends or steps down, even if frozen or cut off. */
  public @Nullable NodeId claimant() {
    return elected == null || elected.over() ? null : elected.node();
  }

  /** The {@link #claimant} if it reaches a majority that is in no later term, or null. */
  public @Nullable NodeId leader() {
    NodeId node = claimant();
    if (node == null) {
      return null;
    }
    // A node in a later term refuses this leader, who may learn of it much later.
    Topology followers = topology();
    for (NodeId movedOn : select(each -> node(each).term() > highestWonTerm())) {
      followers = followers.withoutRunning(movedOn);
    }
    return followers.canReachQuorum(node) ? node : null;
  }

  /** Whether this node is the {@link #claimant}, and has committed an entry of its term. */
  public boolean isReady(NodeId node) {
    return elected != null && elected.ready() && node.equals(claimant());
  }

  public long highestWonTerm() {
    return elected == null ? 0 : elected.term();
  }

  // Copies

  ClusterState with(NodeId node, NodeState next) {
    return next.equals(nodes.get(node))
        ? this
        : new ClusterState(
            algorithm, nodes.with(node, next), members, elected, links, damage, system, workers);
  }

  ClusterState with(Membership next) {
    return new ClusterState(algorithm, nodes, next, elected, links, damage, system, workers);
  }

  public ClusterState with(Connectivity next) {
    return new ClusterState(algorithm, nodes, members, elected, next, damage, system, workers);
  }

  public ClusterState with(KnownDamage next) {
    return new ClusterState(algorithm, nodes, members, elected, links, next, system, workers);
  }

  public ClusterState with(SystemDescription next) {
    return new ClusterState(algorithm, nodes, members, elected, links, damage, next, workers);
  }

  ClusterState withElected(@Nullable ElectionWinner next) {
    return new ClusterState(algorithm, nodes, members, next, links, damage, system, workers);
  }

  ClusterState with(WorkersState next) {
    return new ClusterState(algorithm, nodes, members, elected, links, damage, system, next);
  }
}
