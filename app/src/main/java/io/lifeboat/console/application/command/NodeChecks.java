package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.List;
import java.util.function.Function;

/** Checks that depend on a node's process and its role in Raft. */
final class NodeChecks {
  private static final int LEAST_FOR_SPLIT_VOTE = 3;

  private NodeChecks() {}

  static Availability of(NodeId id, ConsoleState state, Function<NodeView, Availability> check) {
    return state.node(id).map(check).orElseGet(() -> noSuchNode(id));
  }

  static Availability noSuchNode(NodeId id) {
    return refused(FailReason.NO_SUCH_NODE, FactsMsg.CANNOT_NO_SUCH_NODE, id);
  }

  private static Availability wrongState(FactsMsg key, NodeView node) {
    return refused(FailReason.WRONG_STATE, key, node.node());
  }

  static Availability requireDown(NodeView node) {
    return switch (node.status()) {
      case NEW, STOPPED, KILLED, QUARANTINED -> ALLOWED;
      case STARTING, RUNNING -> wrongState(FactsMsg.CANNOT_RUNS_ALREADY, node);
      case FROZEN -> wrongState(FactsMsg.CANNOT_FROZEN, node);
      case REMOVED -> wrongState(FactsMsg.CANNOT_REMOVED, node);
    };
  }

  /** A graceful stop needs the node's threads, so a frozen node cannot do it. */
  static Availability requireUp(NodeView node) {
    return switch (node.status()) {
      case STARTING, RUNNING -> ALLOWED;
      case FROZEN -> wrongState(FactsMsg.CANNOT_FROZEN, node);
      case REMOVED -> wrongState(FactsMsg.CANNOT_REMOVED, node);
      case NEW, STOPPED, KILLED, QUARANTINED -> wrongState(FactsMsg.CANNOT_NOT_RUNNING, node);
    };
  }

  static Availability requireRunning(NodeView node) {
    return node.status() == NodeStatus.STARTING
        ? wrongState(FactsMsg.CANNOT_STARTING, node)
        : requireUp(node);
  }

  static Availability requireAlive(NodeView node) {
    return node.status() == NodeStatus.FROZEN ? ALLOWED : requireUp(node);
  }

  static Availability requireFrozen(NodeView node) {
    return node.status() == NodeStatus.FROZEN
        ? ALLOWED
        : wrongState(FactsMsg.CANNOT_NOT_FROZEN, node);
  }

  static Availability requireMember(NodeView node) {
    return node.status() == NodeStatus.REMOVED
        ? wrongState(FactsMsg.CANNOT_REMOVED, node)
        : ALLOWED;
  }

  /**
   * A rolling restart needs all nodes running and connected, and a quorum without any one of them.
   */
  static Availability checkRollingRestart(
      OperatorCommand.RollingRestart command, ConsoleState state) {
    for (NodeView node : state.nodes()) {
      if (node.status() != NodeStatus.RUNNING && node.status() != NodeStatus.REMOVED) {
        return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_ALL_UP, node.node());
      }
    }
    List<NodeId> members =
        state.nodes().stream()
            .filter(node -> node.status() != NodeStatus.REMOVED)
            .map(NodeView::node)
            .toList();
    if (state.links().hasBlockedLinkAmong(members)) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_LINKS_CUT);
    }
    return QuorumForecast.of(command, state).hasQuorum()
        ? ALLOWED
        : refused(FailReason.UNSAFE, FactsMsg.CANNOT_MARGIN);
  }

  // Leadership

  static Availability checkTransfer(NodeView node, ConsoleState state) {
    NodeId leader = state.service().leader();
    if (leader == null) {
      return refused(FailReason.NO_LEADER, FactsMsg.CANNOT_NO_LEADER);
    }
    if (node.node().equals(leader)) {
      return refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_LEADS_ALREADY, leader);
    }
    if (!state.topology().isLinked(leader, node.node())) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_UNREACHABLE, node.node(), leader);
    }
    return checkCandidacy(node, state);
  }

  static Availability requireLeading(NodeView node) {
    return node.role() == Role.LEADER ? ALLOWED : wrongState(FactsMsg.CANNOT_NOT_LEADING, node);
  }

  /** Only a running voter that does not lead can become a candidate. */
  static Availability checkCandidacy(NodeView node, ConsoleState state) {
    if (node.node().equals(state.service().leader())) {
      return wrongState(FactsMsg.CANNOT_LEADS_ALREADY, node);
    }
    return requireRunning(node)
        .andThen(
            () ->
                MemberChecks.isVoter(node.node(), state)
                    ? ALLOWED
                    : wrongState(FactsMsg.CANNOT_NO_VOTE, node));
  }

  static Availability checkSplitVote(ConsoleState state) {
    return state.topology().running().size() < LEAST_FOR_SPLIT_VOTE
        ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_SPLIT_VOTE, LEAST_FOR_SPLIT_VOTE)
        : ALLOWED;
  }
}
