package io.lifeboat.cluster.refusal.rules;

import static io.lifeboat.cluster.command.FailReason.BAD_ARGUMENT;
import static io.lifeboat.cluster.command.FailReason.NOTHING_TO_DO;
import static io.lifeboat.cluster.command.FailReason.NO_LEADER;
import static io.lifeboat.cluster.command.FailReason.UNSAFE;
import static io.lifeboat.cluster.command.FailReason.WRONG_STATE;
import static io.lifeboat.cluster.refusal.rules.NodeRules.refuseIf;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.Phrase;
import java.util.Optional;

/** The rules for changes of members: one at a time, and never without a quorum (Raft §6). */
public record MemberRules(ClusterState state, NodeRules nodes) {
  public Optional<Outcome.Fail> add(NodeId node) {
    return requireNoChange()
        .or(() -> refuseIf(node.isClient(), BAD_ARGUMENT, Explanation.CLIENT_IS_NO_MEMBER))
        .or(() ->
            refuseIf(
                state.presentNodes().contains(node), WRONG_STATE, Explanation.ALREADY_MEMBER, node))
        .or(() -> requireQuorum(NO_LEADER, Explanation.CANNOT_ADD_WITHOUT_QUORUM))
        .or(() -> refuseIf(state.leader() == null, NO_LEADER, Explanation.NO_LEADER_TO_ADD, node));
  }

  public Optional<Outcome.Fail> remove(NodeId node) {
    return requireRemovable(node)
        .or(() -> requireViableWithout(node))
        .or(() -> requireOtherCopy(node))
        .or(() ->
            refuseIf(state.leader() == null, NO_LEADER, Explanation.NO_LEADER_TO_REMOVE, node));
  }

  public Optional<Outcome.Fail> replace(NodeId node, NodeId with) {
    return requireRemovable(node).or(() -> add(with));
  }

  public Optional<Outcome.Fail> rebuild(NodeId node) {
    return nodes
        .requirePresent(node, Explanation.REMOVED_SO_ADD)
        .or(() -> requireOtherCopy(node))
        .or(() -> state.algorithm() == Algorithm.PAXOS ? rebuildAcceptor(node) : remove(node));
  }

  public Optional<Outcome.Fail> recover(NodeId survivor) {
    return nodes
        .requirePresent(survivor, Explanation.WAS_REMOVED)
        .or(() -> refuseIf(knowsOfQuorum(survivor), UNSAFE, Explanation.QUORUM_EXISTS))
        .or(() ->
            refuseIf(
                state.node(survivor).status() == NodeStatus.QUARANTINED,
                UNSAFE,
                Explanation.SURVIVOR_DAMAGED,
                survivor))
        .or(this::requireNoChange)
        .or(() -> NodeRules.firstOf(state.presentNodes(), this::requireSettled));
  }

  /** From inside, a site that is cut off looks like a lost one, so its quorum prevents nothing. */
  private boolean knowsOfQuorum(NodeId survivor) {
    Topology known = state.topology();
    for (Site site : new SiteRules(state).unfencedFor(survivor)) {
      for (NodeId node : state.system().nodesIn(site, known.running())) {
        known = known.withoutRunning(node);
      }
    }
    return known.hasQuorum();
  }

  private Optional<Outcome.Fail> requireSettled(NodeId node) {
    return nodes
        .requireIdle(node)
        .or(() -> nodes.requireAvailable(node, state.node(node).status() != NodeStatus.STARTING));
  }

  private Optional<Outcome.Fail> requireNoChange() {
    return Optional.ofNullable(state.members().change())
        .map(change ->
            new Outcome.Fail(WRONG_STATE, Explanation.CHANGE_IN_PROGRESS.of(describe(change))));
  }

  private Phrase describe(Membership.Change change) {
    NodeId successor = change.with();
    if (successor != null && !state.members().voters().contains(successor)) {
      return Explanation.ADDING.of(successor);
    }
    return (change.kind() == Membership.ChangeKind.ADD ? Explanation.ADDING : Explanation.REMOVING)
        .of(change.node());
  }

  private Optional<Outcome.Fail> requireRemovable(NodeId node) {
    return requireNoChange()
        .or(() -> nodes.requireKnown(node))
        .or(() ->
            refuseIf(
                !state.presentNodes().contains(node),
                NOTHING_TO_DO,
                Explanation.ALREADY_REMOVED,
                node))
        .or(() -> nodes.requireIdle(node));
  }

  private Optional<Outcome.Fail> requireQuorum(FailReason reason, Explanation otherwise) {
    Topology topology = state.topology();
    return refuseIf(
        !topology.hasQuorum(),
        reason,
        otherwise,
        topology.availableCount(null),
        topology.voters().size());
  }

  private Optional<Outcome.Fail> requireViableWithout(NodeId node) {
    Topology left = state.topology().withoutMember(node);
    return refuseIf(left.voters().isEmpty(), UNSAFE, Explanation.LAST_MEMBER, node)
        .or(() -> requireQuorum(UNSAFE, Explanation.CANNOT_REMOVE_WITHOUT_QUORUM))
        .or(() ->
            refuseIf(
                !left.hasQuorum(),
                UNSAFE,
                Explanation.WOULD_LOSE_QUORUM,
                node,
                left.availableCount(null),
                left.voters().size()));
  }

  private Optional<Outcome.Fail> requireOtherCopy(NodeId node) {
    return refuseIf(
        state.topology().isLastCopy(node) && state.presentNodes().size() > 1,
        UNSAFE,
        Explanation.LAST_INTACT_COPY,
        node);
  }

  /** A running voter keeps its promises and copies a state. Any other acceptor is wiped. */
  private Optional<Outcome.Fail> rebuildAcceptor(NodeId node) {
    Topology topology = state.topology();
    NodeStatus status = state.effectiveStatus(node);
    return nodes
        .requireIdle(node)
        .or(() ->
            refuseIf(
                status == NodeStatus.FROZEN || status == NodeStatus.STARTING,
                WRONG_STATE,
                Explanation.PAXOS_NOT_READY,
                node))
        .or(() ->
            topology.running().contains(node)
                ? refuseIf(
                    topology.sourcesFor(node).isEmpty(),
                    UNSAFE,
                    Explanation.REPAIR_NEEDS_SOURCE,
                    node)
                : wipeAcceptor(node, topology));
  }

  /** The files are deleted only if the node can rejoin as things stand. */
  private Optional<Outcome.Fail> wipeAcceptor(NodeId node, Topology topology) {
    int needed = Quorum.blockingSize(topology.voters().size());
    NodeSet silent =
        state.select(other ->
            state.effectiveStatus(other) == NodeStatus.FROZEN
                || (state.node(other).isAlive() && !topology.isLinked(node, other)));
    return refuseIf(
            topology.running().size() < needed,
            UNSAFE,
            Explanation.PAXOS_TOO_FEW_VOTERS,
            needed,
            topology.running().size())
        .or(() ->
            refuseIf(!silent.isEmpty(), UNSAFE, Explanation.PAXOS_MEMBERS_SILENT, node, silent));
  }
}
