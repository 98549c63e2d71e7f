package io.lifeboat.console.application.state.clients;

import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.SwitchPosition;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LoggedCommand;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.DegradationFormatter;
import io.lifeboat.console.application.text.ClientsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A moment that may explain a change in what clients get. What was done by hand comes only from the
 * commands, because a trainee's state lacks those that caused the malfunction.
 */
public record ServiceMark(long atMicros, Kind kind, Text label) {
  /** An alarm that follows another one this soon belongs to the same trouble. */
  private static final long BURST_MICROS = 30_000_000;

  /** The commands of one step on several nodes follow each other this closely. */
  private static final long STEP_MICROS = 100_000;

  /** The most important kind comes first. */
  public enum Kind {
    COMMAND,
    ALARM,
    /** A switch goes back to the policy, which rarely explains trouble. */
    RESET,
    /** A command that changes nothing, which only a debrief shows. */
    LOOK,
    POLICY
  }

  /** The marks in this time, by kind and then the newest first. */
  static List<ServiceMark> between(ConsoleState state, long fromMicros, long toMicros) {
    return Stream.concat(commands(state, fromMicros), Stream.concat(alarms(state), flips(state)))
        .filter(mark -> mark.atMicros >= fromMicros && mark.atMicros <= toMicros)
        .sorted(Comparator.comparing(ServiceMark::kind).thenComparingLong(mark -> -mark.atMicros))
        .toList();
  }

  private static Stream<ServiceMark> commands(ConsoleState state, long fromMicros) {
    List<LoggedCommand> shown =
        state.commands().stream()
            .filter(each -> each.requestedAtMicros() >= fromMicros)
            .filter(each -> !(each.outcome() instanceof Outcome.Fail))
            .filter(each -> LoggedCommand.isMutating(each.command()))
            // Clients do not notice what happens to a single message.
            .filter(each -> !(each.command() instanceof NemesisCommand.ActOnMessage))
            .filter(each -> each.isWorthShowing(state.ledger()))
            .toList();
    List<List<LoggedCommand>> steps = new ArrayList<>();
    for (LoggedCommand each : shown) {
      if (steps.isEmpty() || !isSameStep(steps.getLast().getLast(), each)) {
        steps.add(new ArrayList<>());
      }
      steps.getLast().add(each);
    }
    return steps.stream()
        .map(step ->
            new ServiceMark(
                step.getFirst().requestedAtMicros(),
                kindOf(step.getFirst().command()),
                step.size() == 1
                    ? CommandText.of(step.getFirst().command(), state).name()
                    : CommandText.name(step.stream().map(LoggedCommand::command).toList())));
  }

  private static boolean isSameStep(LoggedCommand earlier, LoggedCommand later) {
    CommandType kind = CommandType.of(later.command());
    return kind.equals(CommandType.of(earlier.command()))
        && kind.description().targets() == Description.Targets.NODES
        && later.requestedAtMicros() - earlier.requestedAtMicros() < STEP_MICROS;
  }

  private static Kind kindOf(Command command) {
    return command instanceof SwitchCommand.ForceSwitch force
            && force.position() == SwitchPosition.AUTO
        ? Kind.RESET
        : Kind.COMMAND;
  }

  private static Stream<ServiceMark> alarms(ConsoleState state) {
    boolean pages = state.ledger().hidden() && !state.ledger().isInPlannedChange();
    Text label = Text.of(pages ? ClientsMsg.MARK_PAGED : ClientsMsg.MARK_ALARM);
    List<ServiceMark> marks = new ArrayList<>();
    // A slow start may raise an alarm before the drill has begun.
    long begun =
        state.commands().stream()
            .filter(each -> pages && each.command() instanceof LogbookCommand.BeginDrill)
            .mapToLong(LoggedCommand::requestedAtMicros)
            .max()
            .orElse(0);
    long burstEnd = Long.MIN_VALUE;
    for (AlarmTransition each : state.alarms().history()) {
      if (each.reason() == AlarmTransition.Reason.RAISED
          && each.atMicros() >= begun
          && (!state.ledger().hidden()
              || state.run().deployment().external().isPage(each.alarm().kind()))) {
        if (each.atMicros() > burstEnd) {
          marks.add(new ServiceMark(each.atMicros(), Kind.ALARM, label));
        }
        burstEnd = each.atMicros() + BURST_MICROS;
      }
    }
    return marks.stream();
  }

  /** Until the first answers, the policy turns switches that need no attention. */
  private static Stream<ServiceMark> flips(ConsoleState state) {
    long started =
        state.client().account().slots().stream()
            .filter(slot -> slot.requests().counts().served() > 0)
            .mapToLong(slot -> slot.fromMicros() + ServiceAccount.SLOT_MICROS)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return state.degradation().gateway().flips().stream()
        .filter(flip -> !flip.isByOperator() && flip.atMicros() > started)
        .flatMap(flip ->
            Optional.ofNullable(flip.turnedOn()).stream()
                .map(degradeSwitch ->
                    Text.of(ClientsMsg.MARK_POLICY, DegradationFormatter.of(degradeSwitch)))
                .map(label -> new ServiceMark(flip.atMicros(), Kind.POLICY, label)));
  }
}
