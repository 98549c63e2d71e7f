package io.lifeboat.console.application.check;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.text.CheckMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the steps that are certain to fail on a cluster, by the rules that would refuse them. */
final class StepCheck {
  private final EngineKind engine;
  private final Placement placement;
  private ToleranceLevel level;
  private boolean areFaultsLocked;

  StepCheck(EngineKind engine, Placement placement, ToleranceLevel level) {
    this.engine = engine;
    this.placement = placement;
    this.level = level;
  }

  /** A check that goes on from the steps so far. */
  StepCheck copy() {
    StepCheck copy = new StepCheck(engine, placement, level);
    copy.areFaultsLocked = areFaultsLocked;
    return copy;
  }

  /** Reports the steps that will fail, in a sentence that takes the step and the reason. */
  void check(List<Step> steps, CheckMsg sentence, Diagnostics diagnostics) {
    for (Step step : steps) {
      Command command = step.action().sampleCommand().orElse(null);
      step.notOfferedBy(engine, placement)
          .or(() ->
              Optional.ofNullable(lacksSecurity(step, command) ? Explanation.NEEDS_SECURITY : null))
          .ifPresent(reason -> diagnostics.error(step, explain(sentence, step, reason)));
      if (areFaultsLocked && isExpectedToWork(step) && command instanceof NemesisCommand.Inject) {
        diagnostics.error(step, Text.of(CheckMsg.FAULTS_LOCKED, step.word()));
      }
      apply(command);
    }
  }

  private static Text explain(CheckMsg sentence, Step step, Explanation reason) {
    return reason == Explanation.NEEDS_PROCESSES && sentence == CheckMsg.STEP_CANNOT_RUN
        ? Text.of(CheckMsg.NEEDS_PROCESSES, step.word())
        : Text.of(sentence, step.word(), new Phrases.Key(reason));
  }

  private boolean lacksSecurity(Step step, @Nullable Command command) {
    return command != null
        && isExpectedToWork(step)
        && !level.usesTls(placement)
        && CommandType.of(command).description().requires(Description.Precondition.TLS);
  }

  private static boolean isExpectedToWork(Step step) {
    return step.expect() == Step.Expectation.OK;
  }

  private void apply(@Nullable Command command) {
    switch (command) {
      case SwitchCommand.SetTolerance set -> level = set.level();
      case NemesisCommand.HealAll _ -> areFaultsLocked = true;
      case NemesisCommand.RearmFaults _ -> areFaultsLocked = false;
      case null, default -> {}
    }
  }

  /** Whether a policy decides at some time, at this level or at one that a step sets. */
  static boolean everDegrades(ToleranceLevel level, List<Step> steps) {
    return level.degrades()
        || steps.stream()
            .flatMap(step -> step.action().sampleCommand().stream())
            .anyMatch(
                each -> each instanceof SwitchCommand.SetTolerance set && set.level().degrades());
  }
}
