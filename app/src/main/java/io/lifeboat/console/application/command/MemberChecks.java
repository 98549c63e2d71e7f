package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.List;

/** Raft's rules for membership changes (§6): one at a time, and never without a quorum. */
final class MemberChecks {
  private MemberChecks() {}

  static boolean isVoter(NodeId node, ConsoleState state) {
    return state.members().voters().contains(node);
  }

  static Availability checkAdd(NodeId node, ConsoleState state) {
    if (node.isClient()) {
      return refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_BE_MEMBER);
    }
    if (state.members().isMember(node)) {
      return refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_MEMBER_ALREADY, node);
    }
    return checkChangeAllowed(state);
  }

  static Availability checkRemove(OperatorCommand.RemoveNode command, ConsoleState state) {
    return requireMember(command.node(), state)
        .andThen(
            () ->
                isVoter(command.node(), state) && state.members().voters().size() == 1
                    ? refused(FailReason.UNSAFE, FactsMsg.CANNOT_LAST_VOTER, command.node())
                    : ALLOWED)
        .andThen(() -> checkChangeAllowed(state))
        .andThen(() -> requireQuorumAfter(command, state))
        .andThen(() -> requireOtherCopy(command.node(), state));
  }

  static Availability requireOtherCopy(NodeId node, ConsoleState state) {
    return state.topology().isLastCopy(node)
        ? refused(FailReason.UNSAFE, new Phrases.Key(Explanation.LAST_INTACT_COPY), node)
        : ALLOWED;
  }

  static Availability checkReplace(OperatorCommand.ReplaceNode command, ConsoleState state) {
    return requireMember(command.node(), state)
        .andThen(() -> checkAdd(command.with(), state))
        .andThen(() -> requireQuorumAfter(command, state));
  }

  /** A trainee may not know whether the quorum holds. The cluster then decides. */
  static Availability checkRecovery(NodeView survivor, ConsoleState state) {
    QuorumForecast now = QuorumForecast.of(List.of(), state);
    if (now.isKnown() && now.hasQuorum()) {
      return refused(
          FailReason.UNSAFE,
          CommandMsg.CANNOT_RECOVER_QUORUM_EXISTS,
          now.available(),
          now.voters());
    }
    return survivor.status() == NodeStatus.QUARANTINED
        ? refused(FailReason.UNSAFE, CommandMsg.CANNOT_RECOVER_DAMAGED, survivor.node())
        : NodeChecks.requireMember(survivor);
  }

  private static Availability requireMember(NodeId node, ConsoleState state) {
    return state.members().isMember(node) ? ALLOWED : NodeChecks.noSuchNode(node);
  }

  /** A membership change is a log entry, so it needs a leader. Only one is possible at a time. */
  private static Availability checkChangeAllowed(ConsoleState state) {
    Membership.Change change = state.members().change();
    if (change != null) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_WHILE_CHANGING, Wording.of(change));
    }
    if (!state.members().current().equals(state.members().committed())) {
      return refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_WHILE_UNCOMMITTED);
    }
    Topology now = state.topology();
    int available = now.availableCount(state.service().leader());
    if (available < now.quorum()) {
      return refused(
          FailReason.UNSAFE,
          FactsMsg.CANNOT_QUORUM_LOST,
          available,
          now.voters().size(),
          now.quorum());
    }
    return state.service().leader() == null
        ? refused(FailReason.NO_LEADER, FactsMsg.CANNOT_NO_LEADER)
        : ALLOWED;
  }

  private static Availability requireQuorumAfter(Command command, ConsoleState state) {
    QuorumForecast forecast = QuorumForecast.of(command, state);
    return forecast.hasQuorum()
        ? ALLOWED
        : refused(
            FailReason.UNSAFE,
            FactsMsg.CANNOT_QUORUM,
            forecast.available(),
            forecast.voters(),
            forecast.quorum());
  }
}
