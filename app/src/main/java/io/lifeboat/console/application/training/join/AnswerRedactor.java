package io.lifeboat.console.application.training.join;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.play.DrillStatus;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Removes anything that would give away a drill's answers before it leaves the instructor's
 * machine.
 */
final class AnswerRedactor {
  private static final BilingualText HIDDEN = new BilingualText("", "");

  private AnswerRedactor() {}

  static DrillStatus redact(DrillStatus status) {
    if (status.phase() == DrillStatus.Phase.OVER) {
      return status;
    }
    return new DrillStatus(
        status.id(),
        status.seed(),
        status.grade(),
        status.title(),
        status.story(),
        status.timeMs(),
        status.passPercent(),
        status.phase(),
        status.workplace(),
        status.nowMicros(),
        status.begunMicros(),
        status.untilMicros(),
        status.tasks().stream()
            .filter(task -> task.stage() != TaskState.Stage.WAITING)
            .map(AnswerRedactor::redact)
            .toList(),
        status.checklist(),
        status.diagnoses(),
        status.outstanding(),
        status.nodes(),
        status.choices(),
        status.obstacle(),
        status.end(),
        status.points(),
        status.comparedPercent(),
        null);
  }

  private static TaskState redact(TaskState state) {
    DrillTask task = state.task();
    boolean over = state.stage().isOver();
    List<DrillTask.Hint> hints = new ArrayList<>();
    task.hints()
        .forEach(hint ->
            hints.add(
                hints.size() < state.hints() ? hint : new DrillTask.Hint(hint.cost(), HIDDEN)));
    Standard standard =
        switch (task.standard()) {
          case Standard.Diagnose _ -> new Standard.Diagnose(null);
          case Standard.Acknowledge _ -> new Standard.Acknowledge(Set.of());

          default -> task.standard();
        };
    DrillTask shown =
        new DrillTask(
            task.id(),
            new Cue(new Cue.At(0), task.cue().words()),
            standard,
            task.withinMs(),
            over ? task.met() : HIDDEN,
            over ? task.notMet() : HIDDEN,
            hints,
            task.points());
    return new TaskState(
        shown,
        state.stage(),
        state.givenMicros(),
        state.heldSinceMicros(),
        state.endedMicros(),
        state.hints(),
        state.pausedMicros());
  }
}
