package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.List;
import java.util.Optional;

/** Finds the reason why a play can no longer pass, so that a rehearsal need not wait for limits. */
final class CertainFailure {
  /** The author wants to see the symptoms of every malfunction. */
  private static final long WATCH_MS = 20_000;

  private CertainFailure() {}

  static Optional<Text> ofDoingNothing(DrillProgress progress) {
    if (!PlayTime.haveLasted(progress, _ -> true, WATCH_MS)) {
      return Optional.empty();
    }
    boolean isCauseMissing =
        progress.tasks().stream()
                .anyMatch(task ->
                    task.task().standard() instanceof Standard.Diagnose
                        && isCertainToCount(task, progress))
            && Checklist.of(progress)
                .item(Checklist.Kind.CAUSE)
                .filter(item -> !item.state().allowsPass())
                .isPresent();
    return isCauseMissing ? Optional.of(Text.of(ChecklistMsg.NOT_NAMED)) : find(progress, true);
  }

  static Optional<Text> ofCure(DrillProgress progress, List<StepResult> steps) {
    return steps.stream()
        .filter(StepResult::isUnexpected)
        .findFirst()
        .map(each -> Text.of(RehearsalMsg.STEP_UNEXPECTED, each.step().number()))
        .or(() -> progress.end() == null ? find(progress, false) : Optional.empty());
  }

  private static Optional<Text> find(DrillProgress progress, boolean isIdle) {
    Drill drill = progress.drill();
    int reachable =
        progress.tasks().stream().mapToInt(task -> reachablePoints(task, progress, isIdle)).sum();
    if (reachable * 100 < drill.totalPoints() * drill.passPercent()) {
      return Optional.of(Text.of(RehearsalMsg.OUT_OF_REACH, drill.passPercent()));
    }
    return Checklist.of(progress).items().stream()
        .filter(item -> item.state() == Checklist.State.FAILED)
        .map(Checklist.Item::detail)
        .findFirst();
  }

  /** A task that may never count is taken as met, which can only raise the percentage. */
  private static int reachablePoints(TaskState task, DrillProgress progress, boolean isIdle) {
    if (task.stage().isOver()) {
      return task.points();
    }
    Standard standard = task.task().standard();
    boolean needsTrainee =
        standard instanceof Standard.Acknowledge
            || standard instanceof Standard.Act
            || standard instanceof Standard.ReadValue
            || standard instanceof Standard.Changed;
    return isIdle && needsTrainee && isCertainToCount(task, progress) ? 0 : task.task().points();
  }

  private static boolean isCertainToCount(TaskState task, DrillProgress progress) {
    return task.stage() != TaskState.Stage.WAITING
        || switch (task.task().cue().when()) {
          case Cue.At _, Cue.Broken _ -> true;
          case Cue.Raised _ -> false;
          case Cue.After after ->
              progress.tasks().stream()
                  .anyMatch(each ->
                      each.task().id().equals(after.task()) && isCertainToCount(each, progress));
        };
  }
}
