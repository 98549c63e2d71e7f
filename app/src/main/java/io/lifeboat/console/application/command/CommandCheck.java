package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.refusal.Refusals;
import io.lifeboat.cluster.refusal.rules.NodeRules;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether the console offers a command. It asks for the cluster's own {@link Refusals}, and
 * also declines what is pointless or would only time out. Scenarios may still try that.
 */
final class CommandCheck {
  private CommandCheck() {}

  static Availability check(Command command, ConsoleState state) {
    if (state.phase() == ConsoleState.Phase.STOPPED) {
      return refused(FailReason.CLOSED, FactsMsg.CANNOT_NOT_UP);
    }
    Optional<Explanation> missing =
        NotOffered.here(state.run().engine(), state.run().deployment().placement(), command);
    if (missing.isPresent()) {
      return refused(
          FailReason.WRONG_STATE, FactsMsg.CANNOT_NOT_OFFERED, new Phrases.Key(missing.get()));
    }
    Availability result =
        command instanceof NemesisCommand.Inject fault ? checkFaultsAllowed(fault, state) : ALLOWED;
    result =
        result
            .andThen(() -> checkRanges(command))
            .andThen(() -> Availability.of(Refusals.of(command, knownState(command, state))))
            .andThen(() -> Availability.of(new NodeRules(state.cluster()).requireStatus(command)));
    for (Precondition precondition : CommandType.of(command).description().preconditions()) {
      result = result.andThen(() -> check(precondition, Arguments.of(command), state));
    }
    return result.andThen(() -> checkOwnRules(command, state));
  }

  /** A trainee may not know whether the quorum holds. The cluster then decides on a recovery. */
  private static ClusterState knownState(Command command, ConsoleState state) {
    ClusterState cluster = state.cluster();
    return command instanceof OperatorCommand.RecoverQuorum
            && !QuorumForecast.of(List.of(), state).isKnown()
        ? cluster.withUnreachable(cluster.presentNodes())
        : cluster;
  }

  /** The checks for every fault. */
  private static Availability checkFaultsAllowed(
      NemesisCommand.Inject command, ConsoleState state) {
    String blocked = state.lockReason();
    if (blocked != null) {
      return blocked.isBlank()
          ? refused(FailReason.FAULTS_BLOCKED, FactsMsg.CANNOT_BLOCKED)
          : refused(FailReason.FAULTS_BLOCKED, FactsMsg.CANNOT_BLOCKED_BECAUSE, blocked);
    }
    return command.durationMs() < 0
        ? refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_NEGATIVE_DURATION)
        : ALLOWED;
  }

  private static Availability checkRanges(Command command) {
    return CommandKind.findOutOfRange(command)
        .map(parameter -> new NumberInput(parameter).rangeError())
        .map(error -> new Availability(new Availability.Refusal(FailReason.BAD_ARGUMENT, error)))
        .orElse(ALLOWED);
  }

  private static Availability check(
      Precondition precondition, Arguments arguments, ConsoleState state) {
    return switch (precondition) {
      case EXISTS, MEMBER, RUNNING, UP, ALIVE, DOWN, INTACT_MAJORITY -> ALLOWED; // see Refusals
      case FROZEN -> NodeChecks.requireFrozen(arguments.node(), state);
      case ISOLATED ->
          LinkChecks.requireIsolated(state.node(arguments.node()).orElseThrow(), state);
      case HAS_LEADER ->
          state.service().leader() == null
              ? refused(FailReason.NO_LEADER, FactsMsg.CANNOT_NO_LEADER)
              : ALLOWED;
      case TLS -> requireTls(state);
    };
  }

  /** The rules that only one command has. Its description does not list them. */
  private static Availability checkOwnRules(Command command, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.RollingRestart c -> NodeChecks.checkRollingRestart(c, state);
      case OperatorCommand.TransferLeadership c -> NodeChecks.checkTransfer(c.node(), state);
      case OperatorCommand.AddNode _,
          OperatorCommand.RemoveNode _,
          OperatorCommand.ReplaceNode _,
          OperatorCommand.RebuildNode _
          when state.run().algorithm() == Algorithm.RAFT ->
          requireCommittedMembers(state);
      case OperatorCommand.RepairRecords c -> NodeChecks.checkRepairable(c.node(), state);
      case OperatorCommand.VerifyBackup c -> requireBackupName(c.name());
      case OperatorCommand.RestoreBackup c ->
          requireBackupName(c.name()).andThen(() -> requireLinkToLeader(state));
      case OperatorCommand.SetWorkload c -> requireChange(!c.settings().equals(state.workload()));
      case OperatorCommand.ClientWrite _, OperatorCommand.ClientRead _ ->
          state.phase() == ConsoleState.Phase.BLANK
              ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_NOT_UP)
              : ALLOWED;
      case NemesisCommand c -> checkNemesisRules(c, state);
      case SwitchCommand c -> DegradationChecks.of(c, state);
      default -> ALLOWED;
    };
  }

  private static Availability checkNemesisRules(NemesisCommand command, ConsoleState state) {
    return switch (command) {
      case NemesisCommand.IsolateNode c -> LinkChecks.checkIsolate(c.node(), state);
      case NemesisCommand.OnLinks c -> LinkChecks.checkKinds(c.links(), c.kinds());
      case NemesisCommand.CatchMessage c ->
          LinkChecks.checkKinds(Set.of(new Link(c.from(), c.to())), Set.of(c.kind()));
      case NemesisCommand.ActOnMessage c -> LinkChecks.checkMessageAction(c, state);
      case NemesisCommand.StepDown c -> NodeChecks.requireLeading(c.node(), state);
      case NemesisCommand.ForceElection c -> NodeChecks.checkCandidacy(c.node(), state);
      case NemesisCommand.RevertFault c ->
          state.faults().stream().anyMatch(fault -> fault.id().equals(c.fault()))
              ? ALLOWED
              : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NO_SUCH_FAULT, c.fault());
      case NemesisCommand.HealAll _ ->
          state.areFaultsLocked()
                  && state.faults().isEmpty()
                  && state.cutLinks().isEmpty()
                  && state.cluster().links().silent().isEmpty()
              ? refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOTHING_TO_HEAL)
              : ALLOWED;
      case NemesisCommand.RearmFaults _ ->
          state.areFaultsLocked()
              ? ALLOWED
              : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOT_BLOCKED);
      default -> ALLOWED;
    };
  }

  private static Availability requireCommittedMembers(ConsoleState state) {
    return state.members().current().equals(state.members().committed())
        ? ALLOWED
        : refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_WHILE_UNCOMMITTED);
  }

  private static Availability requireBackupName(String backup) {
    return backup.isBlank()
        ? refused(FailReason.BAD_ARGUMENT, DetectionMsg.CANNOT_NO_NAME)
        : ALLOWED;
  }

  /** A restore is written through the clients' link. */
  private static Availability requireLinkToLeader(ConsoleState state) {
    NodeId leader = state.service().leader();
    return leader == null || state.topology().isLinked(NodeId.CLIENT, leader)
        ? ALLOWED
        : refused(FailReason.NO_LEADER, HeadlineMsg.CLIENTS_CUT, leader);
  }

  private static Availability requireTls(ConsoleState state) {
    return state.run().deployment().isSecure()
        ? ALLOWED
        : refused(
            FailReason.WRONG_STATE,
            FactsMsg.CANNOT_NOT_OFFERED,
            new Phrases.Key(Explanation.NEEDS_SECURITY));
  }

  static Availability requireChange(boolean differs) {
    return differs ? ALLOWED : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_SAME_SETTING);
  }
}
