package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.Parameter;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.nemesis.Nemesis;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.stepping.ClockCommands;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Checks a command and passes it to the handler of its family. */
record CommandHandlers(
    ClusterContext context,
    OperatorCommands operator,
    Nemesis nemesis,
    SwitchCommands switches,
    @Nullable ClockCommands clock) {

  CompletableFuture<Outcome> handle(CommandId id, Command command) {
    Optional<Explanation> missing =
        NotOffered.here(context.config.engine(), context.config.hosting().placement(), command);
    if (missing.isPresent()) {
      return Outcomes.fail(FailReason.WRONG_STATE, missing.get());
    }
    Optional<Parameter> outOfRange = CommandKind.findOutOfRange(command);
    if (outOfRange.isPresent()) {
      return CompletableFuture.completedFuture(
          new Outcome.Fail(FailReason.BAD_ARGUMENT, outOfRange.get().rangeError()));
    }
    return switch (command) {
      // These ask later: after a wait, or after a more exact reason of their own.
      case OperatorCommand.RebuildNode _,
          OperatorCommand.RemoveNode _,
          OperatorCommand.ReplaceNode _,
          OperatorCommand.RollingRestart _ ->
          dispatch(id, command);
      default -> context.unlessRefused(command, () -> dispatch(id, command));
    };
  }

  private CompletableFuture<Outcome> dispatch(CommandId id, Command command) {
    return switch (command) {
      case OperatorCommand c -> operator.handle(id, c);
      case NemesisCommand c -> nemesis.handle(id, c);
      case SwitchCommand c -> switches.set(id, c);
      case ClockCommand c ->
          clock == null
              ? Outcomes.fail(FailReason.WRONG_STATE, Explanation.CLOCK_OF_MACHINE)
              : clock.handle(id, c);
      case LogbookCommand.Hold(boolean begins) when clock != null ->
          clock.handle(id, begins ? new ClockCommand.Pause() : new ClockCommand.Resume());
      case LogbookCommand _ -> CompletableFuture.completedFuture(Outcome.Ok.PLAIN);
    };
  }
}
