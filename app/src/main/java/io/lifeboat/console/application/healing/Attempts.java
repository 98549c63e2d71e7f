package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.command.OperatorCommand.StartWithFlags;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.PlanMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What became of a step that is still needed, so that it is not offered again and again. */
final class Attempts {
  /** The first try may have met an election. */
  private static final int MOST_TRIES = 2;

  /** A step whose effect lasted this long has helped. */
  private static final long LASTING_MICROS = 60_000_000;

  private Attempts() {}

  /** Why the command is refused now, or why another try is pointless. */
  static Optional<Text> findObstacle(Command command, ConsoleState state) {
    Text refusal = CommandService.checkWithAllRights(command, state).reason();
    if (refusal != null) {
      return Optional.of(refusal);
    }
    return outcomesOf(command, state).size() < MOST_TRIES
        ? Optional.empty()
        : findFailure(command, state).or(() -> Optional.of(Text.of(PlanMsg.HAS_NOT_LASTED)));
  }

  /** Empty unless the last try did not succeed. */
  static Optional<Text> findFailure(Command command, ConsoleState state) {
    return outcomesOf(command, state).stream()
        .findFirst()
        .filter(last -> !(last instanceof Outcome.Ok))
        .map(last -> Text.of(PlanMsg.LAST_TRY, Phrases.toText(last.explanation())));
  }

  /** Newest first, back to the last change of another kind, which may have removed the obstacle. */
  private static List<Outcome> outcomesOf(Command command, ConsoleState state) {
    List<Outcome> outcomes = new ArrayList<>();
    for (LoggedCommand logged : state.commands().reversed()) {
      Command given = asButton(logged.command());
      boolean isDone = logged.outcome() instanceof Outcome.Ok;
      boolean isOld = logged.requestedAtMicros() < state.nowMicros() - LASTING_MICROS;
      boolean isOtherChange =
          LoggedCommand.isMutating(given) && !CommandType.of(given).equals(CommandType.of(command));
      if (isDone && (isOtherChange || (isOld && given.equals(command)))) {
        break;
      }
      Outcome outcome = logged.outcome();
      if (given.equals(command) && outcome != null && !isPastRefusal(outcome, state)) {
        outcomes.add(outcome);
      }
    }
    return outcomes;
  }

  /** A store's refusal is ended in a terminal, so no logged command shows that change. */
  private static boolean isPastRefusal(Outcome outcome, ConsoleState state) {
    return !state.run().deployment().external().refusesWrites()
        && EngineAdapters.of(state).isRefusalOfAllWrites(outcome.explanation());
  }

  private static Command asButton(Command command) {
    return command instanceof StartWithFlags c && c.flags().isEmpty()
        ? new StartNode(c.node())
        : command;
  }
}
