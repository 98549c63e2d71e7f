package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Description.Precondition;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.Optional;

/**
 * Checks whether a command is possible in a state. It refuses only what is certainly impossible,
 * because the state may be slightly old and the cluster makes the final decision.
 */
final class CommandCheck {
  private CommandCheck() {}

  static Availability check(Command command, ConsoleState state) {
    if (state.phase() == ConsoleState.Phase.STOPPED) {
      return refused(FailReason.CLOSED, FactsMsg.CANNOT_NOT_UP);
    }
    Optional<Explanation> missing =
        NotOffered.by(state.run().engine(), state.run().surroundings().placement(), command);
    if (missing.isPresent()) {
      return refused(
          FailReason.WRONG_STATE, FactsMsg.CANNOT_NOT_OFFERED, new Phrases.Key(missing.get()));
    }
    Availability result =
        command instanceof NemesisCommand.Inject fault ? checkFaultsAllowed(fault, state) : ALLOWED;
    result = result.andThen(() -> checkRanges(command));
    for (Precondition precondition : CommandKind.of(command).description().preconditions()) {
      result = result.andThen(() -> check(precondition, Arguments.of(command), state));
    }
    return result.andThen(() -> checkOwnRules(command, state));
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
      case EXISTS -> NodeChecks.of(arguments.node(), state, _ -> ALLOWED);
      case MEMBER -> NodeChecks.of(arguments.node(), state, NodeChecks::requireMember);
      case RUNNING -> NodeChecks.of(arguments.node(), state, NodeChecks::requireRunning);
      case UP -> NodeChecks.of(arguments.node(), state, NodeChecks::requireUp);
      case ALIVE -> NodeChecks.of(arguments.node(), state, NodeChecks::requireAlive);
      case DOWN -> NodeChecks.of(arguments.node(), state, NodeChecks::requireDown);
      // To a trainee, a frozen node appears to be running.
      case FROZEN ->
          NodeChecks.of(
              arguments.node(),
              state,
              state.ledger().hidden() ? NodeChecks::requireRunning : NodeChecks::requireFrozen);
      case ISOLATED ->
          NodeChecks.of(arguments.node(), state, node -> LinkChecks.requireIsolated(node, state));
      case INTACT_MAJORITY ->
          arguments.isTrue(Arguments.EVEN_IF_LAST)
              ? ALLOWED
              : RecoveryChecks.requireIntactMajority(arguments.node(), state);
      case HAS_LEADER ->
          state.service().leader() == null
              ? refused(FailReason.NO_LEADER, FactsMsg.CANNOT_NO_LEADER)
              : ALLOWED;
      case TLS -> requireTls(state);
      case EMBEDDED -> ALLOWED; // an external engine does not offer the command
    };
  }

  /** The rules that only one command has. Its description does not list them. */
  private static Availability checkOwnRules(Command command, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.RollingRestart c -> NodeChecks.checkRollingRestart(c, state);
      case OperatorCommand.TransferLeadership c ->
          NodeChecks.of(c.node(), state, node -> NodeChecks.checkTransfer(node, state));
      case OperatorCommand.AddNode c -> MemberChecks.checkAdd(c.node(), state);
      case OperatorCommand.RemoveNode c -> MemberChecks.checkRemove(c, state);
      case OperatorCommand.ReplaceNode c -> MemberChecks.checkReplace(c, state);
      case OperatorCommand.RecoverQuorum c ->
          NodeChecks.of(c.node(), state, node -> MemberChecks.checkRecovery(node, state));
      case OperatorCommand.RebuildNode c ->
          NodeChecks.of(c.node(), state, node -> RecoveryChecks.checkRebuild(node, state));
      case OperatorCommand.RepairRecords c ->
          NodeChecks.of(c.node(), state, node -> RecoveryChecks.checkRepairable(node, state));
      case OperatorCommand.VerifyBackup c -> RecoveryChecks.requireBackupName(c.name());
      case OperatorCommand.RestoreBackup c -> RecoveryChecks.requireBackupName(c.name());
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
      case NemesisCommand.PartitionNodes c -> LinkChecks.checkPartition(c, state);
      case NemesisCommand.BridgeNodes c -> LinkChecks.checkBridge(c.bridge(), state);
      case NemesisCommand.MajoritiesRing _ -> LinkChecks.checkRing(state);
      case NemesisCommand.DisturbLinks c -> LinkChecks.checkLinks(c.links(), c.kinds(), state);
      case NemesisCommand.HoldMessages c -> LinkChecks.checkLinks(c.links(), c.kinds(), state);
      case NemesisCommand.CatchMessage c -> LinkChecks.checkCatchMessage(c, state);
      case NemesisCommand.ActOnMessage c -> LinkChecks.checkMessageAction(c, state);
      case NemesisCommand.StepDown c -> NodeChecks.of(c.node(), state, NodeChecks::requireLeading);
      case NemesisCommand.ForceElection c ->
          NodeChecks.of(c.node(), state, node -> NodeChecks.checkCandidacy(node, state));
      case NemesisCommand.SplitVote _ -> NodeChecks.checkSplitVote(state);
      case NemesisCommand.RevertFault c ->
          state.faults().stream().anyMatch(fault -> fault.id().equals(c.fault()))
              ? ALLOWED
              : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOTHING_TO_HEAL);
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

  private static Availability requireTls(ConsoleState state) {
    return state.run().surroundings().isSecure()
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
