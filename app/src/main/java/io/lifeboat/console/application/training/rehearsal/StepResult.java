package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What became of a step of the cure.
 *
 * @param atMs when it started on the drill's clock; null if it has not
 * @param outcomes empty until every command has one
 */
record StepResult(
    CureStep step, @Nullable Long atMs, List<Command> commands, List<Outcome> outcomes) {
  public StepResult {
    commands = List.copyOf(commands);
    outcomes = List.copyOf(outcomes);
  }

  StepResult withOutcomes(List<Outcome> all) {
    return new StepResult(step, atMs, commands, all);
  }

  /** Whether it certainly went differently than the file expects. */
  boolean isUnexpected() {
    return atMs != null
        && (hasWrongValue()
            || switch (step.step().expect()) {
              case ANY -> false;
              case OK -> commands.isEmpty() || failure().isPresent();
              case FAIL -> outcomes.stream().anyMatch(Outcome.Ok.class::isInstance);
            });
  }

  Text describe() {
    if (atMs == null) {
      return Text.of(RehearsalMsg.STEP_NOT_REACHED, step.number(), step.step().word());
    }
    Object what =
        commands.isEmpty()
            ? step.step().word()
            : commands.stream().map(each -> CommandText.of(each).name()).toList();
    return Text.of(
        RehearsalMsg.AT,
        atMs / 1e3,
        Text.of(RehearsalMsg.STEP, step.number(), what, describeOutcome()));
  }

  private Text describeOutcome() {
    if (commands.isEmpty()) {
      return Text.of(RehearsalMsg.STEP_NO_NODE);
    }
    if (hasWrongValue()) {
      return Text.of(RehearsalMsg.STEP_WRONG_VALUE);
    }
    boolean isDone =
        !outcomes.isEmpty() && outcomes.stream().allMatch(Outcome.Ok.class::isInstance);
    return failure()
        .map(each -> Text.of(RehearsalMsg.STEP_FAILED, Phrases.toText(each.explanation())))
        .orElseGet(() -> Text.of(isDone ? RehearsalMsg.STEP_DONE : RehearsalMsg.STEP_NOT_KNOWN));
  }

  private Optional<Outcome> failure() {
    return outcomes.stream()
        .filter(each -> each instanceof Outcome.Fail || Outcome.isPartlyDone(each))
        .findFirst();
  }

  private boolean hasWrongValue() {
    Step.ExpectedValue expected = step.step().expectValue();
    for (Outcome outcome : outcomes) {
      ReadAnswer read = ReadAnswer.of(outcome);
      if (expected != null && read != null && !Objects.equals(read.value(), expected.value())) {
        return true;
      }
    }
    return false;
  }
}
