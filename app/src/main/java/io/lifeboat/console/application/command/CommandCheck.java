package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.Hazard;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/**
 * Checks whether a command is possible in a state. It refuses only what is certainly impossible,
 * because the state may be slightly old and the cluster makes the final decision. A command without
 * a check is allowed.
 */
final class CommandCheck {
  private static final int LONGEST_PAUSE_MS = 600_000;
  private static final int HIGHEST_RATE = 5_000;
  private static final int MOST_ENTRIES = 200;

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
    return switch (command) {
      case OperatorCommand c -> checkOperatorCommand(c, state);
      case NemesisCommand.Inject c ->
          checkFaultsAllowed(c, state).andThen(() -> checkFault(c, state));
      case NemesisCommand c -> checkHealing(c, state);
      case SwitchCommand.SetSwitch c ->
          requireChange(state.switchesOn().contains(c.name()) != c.on());
      case SwitchCommand c -> DegradationChecks.of(c, state);
      case LogbookCommand _ -> ALLOWED;
    };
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

  private static Availability checkOperatorCommand(OperatorCommand command, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.StartNode c -> NodeChecks.of(c.node(), state, NodeChecks::checkStart);
      case OperatorCommand.StartWithFlags c ->
          NodeChecks.of(c.node(), state, NodeChecks::checkStart);
      case OperatorCommand.StopNode c -> NodeChecks.of(c.node(), state, NodeChecks::checkStop);
      case OperatorCommand.RestartNode c ->
          checkPause(c.pauseMs())
              .andThen(() -> NodeChecks.of(c.node(), state, NodeChecks::requireRunning));
      case OperatorCommand.RollingRestart c ->
          checkPause(c.pauseMs()).andThen(() -> NodeChecks.checkRollingRestart(c, state));
      case OperatorCommand.TransferLeadership c ->
          NodeChecks.of(c.node(), state, node -> NodeChecks.checkTransfer(node, state));
      case OperatorCommand.CompactLog c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireRunning);
      case OperatorCommand.LocalRead c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireRunning);
      case OperatorCommand.FindKeys _ -> Availability.ALLOWED;
      case OperatorCommand.InspectLog c ->
          requireAtLeast(c.fromIndex(), 1, FactsMsg.FIELD_INDEX)
              .andThen(() -> requireInRange(c.count(), 1, MOST_ENTRIES, FactsMsg.FIELD_COUNT))
              .andThen(() -> NodeChecks.of(c.node(), state, NodeChecks::requireLog));
      case OperatorCommand.ScrubNode c -> NodeChecks.of(c.node(), state, NodeChecks::requireLog);
      case OperatorCommand.CompareReplicas _,
          OperatorCommand.InspectRecords _,
          OperatorCommand.RebuildNode _,
          OperatorCommand.RepairRecords _,
          OperatorCommand.BackUp _,
          OperatorCommand.VerifyBackup _,
          OperatorCommand.RestoreBackup _ ->
          RecoveryChecks.of(command, state);
      case OperatorCommand.RenewCertificates _ -> requireTls(state);
      case OperatorCommand.AddNode c -> MemberChecks.checkAdd(c.node(), state);
      case OperatorCommand.RemoveNode c -> MemberChecks.checkRemove(c, state);
      case OperatorCommand.ReplaceNode c -> MemberChecks.checkReplace(c, state);
      case OperatorCommand.RecoverQuorum c ->
          NodeChecks.of(c.node(), state, node -> MemberChecks.checkRecovery(node, state));
      case OperatorCommand.SetWorkload c -> requireChange(!c.settings().equals(state.workload()));
      case OperatorCommand.ClientWrite _, OperatorCommand.ClientRead _ ->
          state.phase() == ConsoleState.Phase.BLANK
              ? refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_NOT_UP)
              : ALLOWED;
      default -> ALLOWED;
    };
  }

  private static Availability checkFault(NemesisCommand.Inject command, ConsoleState state) {
    return switch (command) {
      case NemesisCommand.KillNode c -> NodeChecks.of(c.node(), state, NodeChecks::checkKill);
      case NemesisCommand.FreezeNode c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireRunning);
      case NemesisCommand.IsolateNode c ->
          NodeChecks.of(c.node(), state, node -> LinkChecks.checkIsolate(node.node(), state));
      case NemesisCommand.PartitionNodes c -> LinkChecks.checkPartition(c, state);
      case NemesisCommand.BridgeNodes c -> LinkChecks.checkBridge(c.bridge(), state);
      case NemesisCommand.MajoritiesRing _ -> LinkChecks.checkRing(state);
      case NemesisCommand.DisturbLinks c -> LinkChecks.checkLinks(c.links(), c.kinds(), state);
      case NemesisCommand.HoldMessages c -> LinkChecks.checkLinks(c.links(), c.kinds(), state);
      case NemesisCommand.CatchMessage c -> LinkChecks.checkCatchMessage(c, state);
      case NemesisCommand.ActOnMessage c -> LinkChecks.checkMessageAction(c, state);
      case NemesisCommand.StepDown c -> NodeChecks.of(c.node(), state, NodeChecks::checkStepDown);
      case NemesisCommand.ForceElection c ->
          NodeChecks.of(c.node(), state, node -> NodeChecks.checkCandidacy(node, state));
      case NemesisCommand.SplitVote _ -> NodeChecks.checkSplitVote(state);
      case NemesisCommand.FlapLeader c ->
          requireInRange(c.periodMs(), 1, LONGEST_PAUSE_MS, FactsMsg.FIELD_PERIOD);
      case NemesisCommand.LoadBurst c ->
          requireInRange(c.operationsPerSecond(), 1, HIGHEST_RATE, FactsMsg.FIELD_RATE);
      case NemesisCommand.Overload c ->
          c.hasValidFactor()
              ? ALLOWED
              : refused(FailReason.BAD_ARGUMENT, new Phrases.Key(Explanation.OVERLOAD_FACTOR));
      case NemesisCommand.SlowClient c ->
          LinkChecks.checkDelay(c.delayMs()).andThen(() -> LinkChecks.checkDelay(c.jitterMs()));
      case NemesisCommand.HotKey c -> requireInRange(c.percent(), 1, 100, FactsMsg.FIELD_PERCENT);
      case NemesisCommand.DamageFiles c -> RecoveryChecks.checkDamage(c, state);
      case NemesisCommand.SlowDisk c ->
          requireInRange(
                  c.delayMs(), 1, NemesisCommand.SlowDisk.LONGEST_DELAY_MS, FactsMsg.FIELD_DELAY)
              .andThen(() -> NodeChecks.of(c.node(), state, NodeChecks::requireRunning));
      case NemesisCommand.WipeDisk c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireLog)
              .andThen(() -> RecoveryChecks.requireIntactMajority(c.node(), c.evenIfLast(), state));
      case NemesisCommand.ChangeState c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireRunning)
              .andThen(() -> RecoveryChecks.requireIntactMajority(c.node(), c.evenIfLast(), state));
      case NemesisCommand.CauseHazard c ->
          (c.hazard().needsSecurity() ? requireTls(state) : ALLOWED)
              .andThen(
                  () ->
                      c.hazard() == Hazard.LOSE_HOST
                          ? ALLOWED
                          : NodeChecks.of(c.node(), state, NodeChecks::requireRunning));
      case NemesisCommand.ApplyWrongly c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireRunning)
              .andThen(() -> RecoveryChecks.requireIntactMajority(c.node(), c.evenIfLast(), state));
      default -> ALLOWED;
    };
  }

  private static Availability checkHealing(NemesisCommand command, ConsoleState state) {
    return switch (command) {
      case NemesisCommand.UnfreezeNode c ->
          NodeChecks.of(
              c.node(),
              state,
              state.ledger().hidden() ? NodeChecks::requireRunning : NodeChecks::checkUnfreeze);
      case NemesisCommand.RejoinNode c -> NodeChecks.of(c.node(), state, LinkChecks::checkRejoin);
      case NemesisCommand.RevertFault c ->
          state.faults().stream().anyMatch(fault -> fault.id().equals(c.fault()))
              ? ALLOWED
              : refused(FailReason.NOTHING_TO_DO, FactsMsg.CANNOT_NOTHING_TO_HEAL);
      case NemesisCommand.HealAll _ ->
          state.areFaultsLocked() && state.faults().isEmpty() && state.cutLinks().isEmpty()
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

  private static Availability checkPause(long ms) {
    return requireInRange(ms, 0, LONGEST_PAUSE_MS, FactsMsg.FIELD_PAUSE);
  }

  private static Availability requireAtLeast(long value, long least, FactsMsg field) {
    return value >= least
        ? ALLOWED
        : refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_LESS, Text.of(field), least);
  }

  static Availability requireInRange(long value, long least, long most, FactsMsg field) {
    return value >= least && value <= most
        ? ALLOWED
        : refused(FailReason.BAD_ARGUMENT, FactsMsg.CANNOT_RANGE, Text.of(field), least, most);
  }
}
