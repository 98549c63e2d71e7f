package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.command.SwitchCommand.ChooseLevel;
import io.lifeboat.cluster.command.SwitchCommand.ForceSwitch;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DegradationState.LevelState;
import io.lifeboat.console.application.state.DegradationState.SwitchState;
import io.lifeboat.console.application.state.reducer.ServiceJudge;
import io.lifeboat.console.application.text.DegradationMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import org.jspecify.annotations.Nullable;

/** Checks for degrade switches and service levels. */
final class DegradationChecks {
  private static final int LONGEST_REASON = 200;

  private DegradationChecks() {}

  static Availability of(SwitchCommand command, ConsoleState state) {
    return switch (command) {
      case ForceSwitch c ->
          checkReason(c.reason())
              .andThen(() -> CommandCheck.requireChange(wouldChange(c, state)))
              .andThen(() -> checkReplicable(c.local(), state));
      case ChooseLevel c ->
          checkReason(c.reason())
              .andThen(() -> CommandCheck.requireChange(wouldChange(c, state)))
              .andThen(() -> checkReplicable(c.local(), state));
      case SwitchCommand.ActivatePolicy _ -> ALLOWED;
      case SwitchCommand.SetTolerance c ->
          CommandCheck.requireChange(state.degradation().tolerance() != c.level())
              .andThen(() -> checkTls(state));
      case SwitchCommand.SetSwitch c ->
          CommandCheck.requireChange(state.switchesOn().contains(c.name()) != c.on());
    };
  }

  private static Availability checkTls(ConsoleState state) {
    return NotOffered.endOfTls(state.run().engine())
        .filter(_ -> state.run().deployment().isSecure())
        .<Availability>map(fixed ->
            refused(FailReason.WRONG_STATE, FactsMsg.CANNOT_NOT_OFFERED, new Phrases.Key(fixed)))
        .orElse(ALLOWED);
  }

  private static Availability checkReason(String reason) {
    return reason.length() <= LONGEST_REASON
        ? ALLOWED
        : refused(FailReason.BAD_ARGUMENT, DegradationMsg.CANNOT_LONG_REASON, LONGEST_REASON);
  }

  /**
   * Whether the command changes the switch position or its expiry. An expired position does not
   * count.
   */
  private static boolean wouldChange(ForceSwitch command, ConsoleState state) {
    SwitchState now = state.degradation().switches().get(command.name());
    SwitchPosition position =
        now == null || hasExpired(now.untilMicros(), state) ? SwitchPosition.AUTO : now.position();
    boolean endless = command.durationMs() == null && (now == null || now.untilMillis() == null);
    return position != command.position() || (position != SwitchPosition.AUTO && !endless);
  }

  private static boolean wouldChange(ChooseLevel command, ConsoleState state) {
    LevelState now = state.degradation().level();
    ServiceLevel chosen = now == null || hasExpired(now.untilMicros(), state) ? null : now.chosen();
    boolean endless = command.durationMs() == null && (now == null || now.untilMillis() == null);
    return chosen != command.level() || (chosen != null && !endless);
  }

  private static boolean hasExpired(@Nullable Long untilMicros, ConsoleState state) {
    return untilMicros != null && untilMicros <= state.nowMicros();
  }

  /**
   * A command that goes through Raft needs a quorum. While the state is unknown, the cluster
   * decides.
   */
  static Availability checkReplicable(boolean local, ConsoleState state) {
    return local || !ServiceJudge.lacksQuorum(state.service(), state.topology())
        ? ALLOWED
        : refused(FailReason.NO_LEADER, DegradationMsg.CANNOT_REPLICATE);
  }
}
