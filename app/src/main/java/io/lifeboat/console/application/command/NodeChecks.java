package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.List;

/** Declines commands on nodes that the cluster would try in vain, or at the cost of its quorum. */
final class NodeChecks {
  private NodeChecks() {}

  /** To a trainee, a frozen node appears to be running. */
  static Availability requireFrozen(NodeId node, ConsoleState state) {
    NodeStatus expected = state.ledger().hidden() ? NodeStatus.RUNNING : NodeStatus.FROZEN;
    return state.cluster().node(node).status() == expected
        ? ALLOWED
        : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOT_FROZEN, node);
  }

  static Availability checkRollingRestart(
      OperatorCommand.RollingRestart command, ConsoleState state) {
    if (state.ledger().isInPlannedChange()) {
      return refused(FailReason.NOT_ALLOWED, FactsMsg.CANNOT_IN_PLANNED_CHANGE);
    }
    if (state.links().hasBlockedLinkAmong(List.copyOf(state.cluster().presentNodes()))) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_LINKS_CUT);
    }
    return QuorumForecast.of(command, state).hasQuorum()
        ? ALLOWED
        : refused(FailReason.UNSAFE, FactsMsg.CANNOT_MARGIN);
  }

  static Availability checkRepairable(NodeId node, ConsoleState state) {
    if (state.detection().filesOf(node).isDiskEmpty()) {
      return refused(FailReason.WRONG_STATE, DetectionMsg.CANNOT_REPAIR_EMPTY, node);
    }
    return state.detection().isDamaged(node)
        ? ALLOWED
        : refused(FailReason.NOTHING_TO_DO, DetectionMsg.CANNOT_NOTHING_DAMAGED, node);
  }

  static Availability checkTransfer(NodeId node, ConsoleState state) {
    NodeId leader = state.service().leader();
    if (leader == null) {
      return refused(FailReason.NO_LEADER, FactsMsg.CANNOT_NO_LEADER);
    }
    return state.topology().isLinked(leader, node)
        ? checkCandidacy(node, state)
        : refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_UNREACHABLE, node, leader);
  }

  static Availability requireLeading(NodeId node, ConsoleState state) {
    return state.cluster().node(node).role() == Role.LEADER
        ? ALLOWED
        : refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_NOT_LEADING, node);
  }

  /** Only a running voter that does not lead can become a candidate. */
  static Availability checkCandidacy(NodeId node, ConsoleState state) {
    if (node.equals(state.service().leader())) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_LEADS_ALREADY, node);
    }
    if (state.cluster().node(node).status() == NodeStatus.FROZEN) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_FROZEN, node);
    }
    return state.members().voters().contains(node) && !state.cluster().isRecoveringAcceptor(node)
        ? ALLOWED
        : refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_NO_VOTE, node);
  }
}
