package io.lifeboat.console.application.terminal;

import io.lifeboat.cluster.command.ClockCommand;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.RequestOutcomes;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.narration.StaleAnswer;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.terminal.TerminalReply.Result;
import io.lifeboat.console.application.text.ClockMsg;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.TerminalMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns the outcomes of a step's commands into a reply. */
record OutcomeFormatter(ConsoleState state, Messages messages) {
  /** Different outcomes count as not known, because a refusal promises that nothing changed. */
  TerminalReply format(List<Command> commands, List<Outcome> outcomes) {
    List<TerminalReply> replies =
        IntStream.range(0, commands.size())
            .mapToObj(i -> formatOne(commands.get(i), outcomes.get(i)))
            .toList();
    Result first = replies.getFirst().result();
    return new TerminalReply(
        replies.stream().allMatch(each -> each.result() == first) ? first : Result.NOT_KNOWN,
        replies.stream()
            .map(TerminalReply::output)
            .filter(each -> !each.isEmpty())
            .collect(Collectors.joining("\n")),
        replies.stream().flatMap(each -> each.notes().stream()).toList());
  }

  private TerminalReply formatOne(Command command, Outcome outcome) {
    ReadAnswer answer = ReadAnswer.of(outcome);
    if (answer == null) {
      return describe(command, RequestOutcomes.explain(command, outcome, state));
    }
    return switch (command) {
      case OperatorCommand.ClientWrite write ->
          TerminalReply.done(
              messages.get(
                  ReplicasMsg.WRITTEN,
                  PlainLine.abbreviate(write.key()),
                  Text.of(ReplicasMsg.INDEX, answer.index())));
      case OperatorCommand.ClientRead read -> formatRead(read.key(), answer);
      // Not every engine names the replica in its answer.
      case OperatorCommand.LocalRead read ->
          formatRead(
              read.key(),
              new ReadAnswer(answer.value(), answer.index(), read.node(), answer.isWrong()));
      default -> describe(command, outcome);
    };
  }

  private TerminalReply formatRead(String key, ReadAnswer answer) {
    String value = answer.value();
    TerminalReply reply =
        value == null
            ? TerminalReply.of(Result.NO_SUCH_KEY, messages.get(ReplicasMsg.NO_SUCH_KEY, key))
            : new TerminalReply(Result.VALUE, value, List.of());
    return StaleAnswer.warning(answer, state)
        .map(messages::format)
        .map(reply::withNote)
        .orElse(reply);
  }

  private TerminalReply describe(Command command, Outcome outcome) {
    Text name = CommandText.of(command).name();
    Object detail = Phrases.toText(outcome.explanation());
    boolean hasDetail = !outcome.explanation().isEmpty();
    return switch (outcome) {
      case Outcome.Ok _ when command instanceof ClockCommand.Step ->
          TerminalReply.done(messages.get(ClockMsg.SENTENCE, detail));
      case Outcome.Info info when info.explanation().is(Explanation.WAITS_FOR_CLOCK) ->
          TerminalReply.of(Result.NOT_KNOWN, messages.get(ClockMsg.WAITS_IN_TERMINAL, name));
      case Outcome.Ok _ ->
          TerminalReply.done(
              hasDetail
                  ? messages.get(TerminalMsg.DONE_WITH, name, detail)
                  : messages.get(TerminalMsg.DONE, name));
      case Outcome.Fail fail ->
          TerminalReply.of(
              Result.REFUSED,
              messages.get(
                  TerminalMsg.REFUSED, name, hasDetail ? detail : Wording.of(fail.reason())));
      case Outcome.Info _ ->
          TerminalReply.of(
              Result.NOT_KNOWN,
              messages.get(
                  Outcome.isPartlyDone(outcome) ? TerminalMsg.PARTLY_DONE : TerminalMsg.NOT_KNOWN,
                  name,
                  detail));
    };
  }
}
