package io.lifeboat.console.ui.pages.data.replicas;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.KeySample;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ReplicasState;
import io.lifeboat.console.application.state.narration.StaleAnswer;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.ReplicasMsg;
import io.lifeboat.console.application.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The answer to the last read or write by hand: a sentence, and what it means. */
record HandAnswer(Text sentence, List<Text> details, boolean isTrouble) {
  private static final int MAX_VALUE_CHARS = 100;

  static HandAnswer refused(Text reason) {
    return new HandAnswer(Text.of(ReplicasMsg.REFUSED), List.of(reason), true);
  }

  static HandAnswer of(ConsoleState state) {
    ReplicasState.HandRequest request = state.detection().replicas().request();
    if (request == null) {
      return new HandAnswer(
          Text.of(ReplicasMsg.PLAIN, ""), List.of(Text.of(ReplicasMsg.TRY_HINT)), false);
    }
    Outcome outcome = request.outcome();
    if (outcome == null) {
      return new HandAnswer(Text.of(ReplicasMsg.WAITING), List.of(), false);
    }
    String key = KeyRows.verbatim(KeySample.shorten(keyOf(request.command())));
    ReadAnswer entry = ReadAnswer.of(outcome);
    if (entry == null) {
      Text reason = Text.of(ReplicasMsg.BECAUSE, Phrases.toText(outcome.explanation()));
      boolean isWrite = request.command() instanceof OperatorCommand.ClientWrite;
      return outcome instanceof Outcome.Fail
          ? refused(reason)
          : new HandAnswer(
              Text.of(isWrite ? ReplicasMsg.WRITE_NOT_KNOWN : ReplicasMsg.READ_NOT_KNOWN, key),
              List.of(reason),
              true);
    }
    Fact.RequestAnswered answer = request.answer();
    if (request.command() instanceof OperatorCommand.ClientWrite write) {
      Text at = Text.of(ReplicasMsg.INDEX, entry.index());
      return new HandAnswer(
          answer == null
              ? Text.of(ReplicasMsg.WRITTEN, key, at)
              : Text.of(
                  ReplicasMsg.WRITTEN_AFTER,
                  key,
                  at,
                  Duration.ofMillis(Math.ceilDiv(answer.micros(), 1_000))),
          holders(state, write, entry.index()),
          false);
    }
    String value = entry.value();
    Text result =
        value == null
            ? Text.of(ReplicasMsg.NO_SUCH_KEY, key)
            : Text.of(
                ReplicasMsg.READ_VALUE,
                key,
                KeyRows.format(
                    value.length() > MAX_VALUE_CHARS
                        ? value.substring(0, MAX_VALUE_CHARS) + "…"
                        : value));
    Optional<Text> warning = StaleAnswer.warning(entry, state);
    if (warning.isPresent()) {
      FactsMsg label = entry.isWrong() ? FactsMsg.FROM_WRONG_REPLICA : FactsMsg.MAY_BE_STALE;
      return new HandAnswer(Text.of(label, result), List.of(warning.get()), entry.isWrong());
    }
    return new HandAnswer(
        result,
        answer == null ? List.of() : List.of(Text.of(ReplicasMsg.ANSWERED_CURRENT, answer.node())),
        false);
  }

  private static String keyOf(Command command) {
    return switch (command) {
      case OperatorCommand.ClientWrite c -> c.key();
      case OperatorCommand.ClientRead c -> c.key();
      case OperatorCommand.LocalRead c -> c.key();
      default -> throw new IllegalArgumentException(command + " has no key");
    };
  }

  /** Empty until the replicas were sampled after the write. */
  private static List<Text> holders(
      ConsoleState state, OperatorCommand.ClientWrite write, long index) {
    Fact.ValuesSampled sample = state.detection().replicas().values();
    if (sample == null || sample.index() < index) {
      return List.of();
    }
    Map<ReplicasMsg, List<NodeId>> groups = new EnumMap<>(ReplicasMsg.class);
    sample.keys().stream()
        .filter(key -> key.key().equals(write.key()))
        .forEach(key -> {
          for (NodeId node : new TreeSet<>(state.members().all())) {
            boolean reported = sample.current().contains(node) || sample.behind().contains(node);
            ReplicasMsg group =
                key.heldBy(node)
                    .filter(held -> held.version() >= index)
                    .map(held ->
                        held.value().equals(KeySample.shorten(write.value()))
                            ? ReplicasMsg.HAVE_IT
                            : ReplicasMsg.HOLD_ANOTHER)
                    .orElse(reported ? ReplicasMsg.LACK_IT : ReplicasMsg.NOT_REPORTED);
            groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(node);
          }
        });
    return groups.entrySet().stream().map(each -> Text.of(each.getKey(), each.getValue())).toList();
  }
}
