package io.lifeboat.console.application.state;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand.RearmFaults;
import io.lifeboat.cluster.command.Outcome;
import org.jspecify.annotations.Nullable;

/** A command in the log. Its {@code outcome} is null while it is in progress. */
public record CommandView(
    CommandId id, Command command, long requestedAtMicros, @Nullable Outcome outcome) {

  /**
   * Notes are not requests to the cluster. Heal all unlocks the faults that it has locked, which is
   * news only if it fails.
   */
  public static boolean isWorthShowing(@Nullable Command command, @Nullable Outcome outcome) {
    return switch (command) {
      case LogbookCommand _ -> false;
      case RearmFaults _ -> outcome != null && !(outcome instanceof Outcome.Ok);
      case null, default -> true;
    };
  }
}
