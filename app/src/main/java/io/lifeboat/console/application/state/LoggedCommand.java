package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A command in the log.
 *
 * @param updatedAtMicros when it ended, or was requested if it has not
 * @param outcome null while it is in progress
 */
public record LoggedCommand(
    CommandId id,
    Command command,
    long requestedAtMicros,
    long updatedAtMicros,
    @Nullable Outcome outcome,
    Actor actor) {

  /** A trainee would take a drill's planned handover for their own command. */
  public boolean isWorthShowing(FaultsState ledger) {
    return isWorthShowing(command, outcome) && !(ledger.hidden() && actor == Actor.SCRIPT);
  }

  /**
   * Notes are not requests to the cluster. Heal all unlocks the faults that it has locked, which is
   * news only if it fails, and the clock has separate events.
   */
  public static boolean isWorthShowing(@Nullable Command command, @Nullable Outcome outcome) {
    return switch (command) {
      case LogbookCommand _ -> false;
      case RearmFaults _, ClockCommand _ -> outcome != null && !(outcome instanceof Outcome.Ok);
      case null, default -> true;
    };
  }

  /** Whether it changes the cluster, unlike a note, a client's request, a check or a copy. */
  public static boolean isMutating(Command command) {
    return switch (command) {
      case LogbookCommand _,
          OperatorCommand.ClientRead _,
          OperatorCommand.ClientWrite _,
          OperatorCommand.LocalRead _,
          OperatorCommand.FindKeys _,
          OperatorCommand.InspectLog _,
          OperatorCommand.InspectRecords _,
          OperatorCommand.ScrubNode _,
          OperatorCommand.CompareReplicas _,
          OperatorCommand.BackUp _,
          OperatorCommand.ConfirmProgram _,
          OperatorCommand.VerifyBackup _ ->
          false;
      default -> true;
    };
  }
}
