package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.Checklist;
import io.lifeboat.console.application.training.drill.Cue;
import io.lifeboat.console.application.training.drill.Drill;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.Standard;
import io.lifeboat.console.application.training.drill.TaskState;
import java.util.List;
import java.util.Optional;

/** Finds the reason why a play can no longer pass, so that a rehearsal need not wait for limits. */
final class CertainFailure {
  /** The author wants to see the symptoms of every malfunction. */
  private static final long WATCH_MS = 20_000;

  private CertainFailure() {}

  static Optional<Text> ofDoingNothing(DrillProgress course) {
    if (!PlayTime.haveLasted(course, _ -> true, WATCH_MS)) {
      return Optional.empty();
    }
    boolean isCauseMissing =
        course.tasks().stream()
                .anyMatch(
                    task ->
                        task.task().standard() instanceof Standard.Diagnose
                            && isCertainToCount(task, course))
            && Checklist.of(course)
                .item(Checklist.Kind.CAUSE)
                .filter(item -> !item.state().allowsPass())
                .isPresent();
    return isCauseMissing ? Optional.of(Text.of(ChecklistMsg.NOT_NAMED)) : find(course, true);
  }

  static Optional<Text> ofCure(DrillProgress course, List<StepResult> steps) {
    return steps.stream()
        .filter(StepResult::isUnexpected)
        .findFirst()
        .map(each -> Text.of(RehearsalMsg.STEP_UNEXPECTED, each.step().number()))
        .or(() -> course.end() == null ? find(course, false) : Optional.empty());
  }

  private static Optional<Text> find(DrillProgress course, boolean isIdle) {
    Drill drill = course.drill();
    int reachable =
        course.tasks().stream().mapToInt(task -> reachablePoints(task, course, isIdle)).sum();
    if (reachable * 100 < drill.totalPoints() * drill.passPercent()) {
      return Optional.of(Text.of(RehearsalMsg.OUT_OF_REACH, drill.passPercent()));
    }
    return Checklist.of(course).items().stream()
        .filter(item -> item.state() == Checklist.State.FAILED)
        .map(Checklist.Item::detail)
        .findFirst();
  }

  /** A task that may never count is taken as met, which can only raise the percentage. */
  private static int reachablePoints(TaskState task, DrillProgress course, boolean isIdle) {
    if (task.stage().isOver()) {
      return task.points();
    }
    Standard standard = task.task().standard();
    boolean needsTrainee =
        standard instanceof Standard.Acknowledge
            || standard instanceof Standard.Act
            || standard instanceof Standard.ReadValue;
    return isIdle && needsTrainee && isCertainToCount(task, course) ? 0 : task.task().points();
  }

  private static boolean isCertainToCount(TaskState task, DrillProgress course) {
    return task.stage() != TaskState.Stage.WAITING
        || switch (task.task().cue().when()) {
          case Cue.At _, Cue.Broken _ -> true;
          case Cue.Raised _ -> false;
          case Cue.After after ->
              course.tasks().stream()
                  .anyMatch(
                      each ->
                          each.task().id().equals(after.task()) && isCertainToCount(each, course));
        };
  }
}
