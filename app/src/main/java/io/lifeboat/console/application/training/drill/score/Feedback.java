package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.Objects;

/** Keeps the author's texts on a task from claiming what did not happen. */
public final class Feedback {
  /** A goal that is reached later than this after an action is not that action's effect. */
  private static final long EFFECT_MICROS = 30_000_000;

  private Feedback() {}

  /** Puts what clients got before the author's advice, which is left out if they were served. */
  static TaskState explainMiss(TaskState missed, ConsoleState state, DrillProgress progress) {
    if (!(missed.task().standard() instanceof Standard.Answered asks)) {
      return missed;
    }
    Text lack =
        new TaskConditions(state, progress)
            .findMissing(asks)
            .orElse(Text.of(DrillMsg.MISSING_TIME, asks.heldMs() / 1e3));
    Text reason =
        Text.of(DrillMsg.MISSED_BECAUSE, progress.time().clock(progress.time().nowMicros()), lack);
    return missed.withFeedback(
        lack.key() == DrillMsg.SHARES
            ? Wording.joinSentences(reason, Text.of(DrillMsg.TASK_LINE, missed.task().notMet()))
            : reason);
  }

  /** The task as the debrief shows it. */
  public static TaskState forDebrief(TaskState task, DrillProgress progress) {
    if (task.task().standard() instanceof Standard.KeepData) {
      return describeData(task, progress);
    }
    return task.isCompleted()
            && task.task().standard() instanceof Standard.Timed
            && !isEarned(task, progress)
            && !hasActed(task, progress)
        ? task.withFeedback(Text.of(DrillMsg.HELD_WITHOUT_ACTION))
        : task;
  }

  private static TaskState describeData(TaskState task, DrillProgress progress) {
    if (task.stage() == TaskState.Stage.MISSED) {
      return task.withFeedback(
          Text.of(DrillMsg.SENTENCE, DataCheck.of(progress).detail().capitalised()));
    }
    long undone = Objects.requireNonNullElse(PlayOutcomes.writesUndone(progress), 0L);
    return task.isCompleted() && undone > 0
        ? task.withFeedback(Text.of(DrillMsg.DATA_UNDONE, undone))
        : task;
  }

  private static boolean hasActed(TaskState task, DrillProgress progress) {
    return changedBetween(progress.time().begunMicros(), task, progress);
  }

  /** Whether a completed task deserves praise, because its goal needed the trainee. */
  public static boolean isEarned(TaskState task, DrillProgress progress) {
    return switch (task.task().standard()) {
      case Standard.Acknowledge _,
          Standard.Diagnose _,
          Standard.Act _,
          Standard.ReadValue _,
          Standard.KeyNames _,
          Standard.Changed _,
          Standard.ReplicasAgree _ ->
          true;
      case Standard.Standing _ ->
          progress.references() != null
              && progress.references().nothing().missedTasks().contains(task.task().id())
              && hasActed(task, progress);
      // The console does not see the commands in a terminal.
      case Standard.Timed _ when progress.drill().needsTerminal() -> true;
      case Standard.Answered _ -> followsAction(task, progress);
      case Standard.Timed _ -> followsAction(task, progress) || OtherTeam.wasCalled(progress);
    };
  }

  private static boolean followsAction(TaskState task, DrillProgress progress) {
    Long since = task.heldSinceMicros();
    return since != null && changedBetween(since - EFFECT_MICROS, task, progress);
  }

  private static boolean changedBetween(long fromMicros, TaskState task, DrillProgress progress) {
    long until = Objects.requireNonNullElse(task.endedMicros(), progress.time().nowMicros());
    return progress.response().actions().stream()
        .anyMatch(
            each -> each.hasEffect() && each.atMicros() >= fromMicros && each.atMicros() <= until);
  }
}
