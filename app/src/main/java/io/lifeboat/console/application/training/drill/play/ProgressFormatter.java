package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.ElapsedTimeFormatter;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.score.TaskState;

/** Describes a running drill, in the same words for a window and a terminal. */
public final class ProgressFormatter {
  private static final long SECOND = 1_000_000;

  private ProgressFormatter() {}

  public static Text describeState(DrillStatus status) {
    Text obstacle = status.obstacle();
    Long left = status.remainingMicros();
    return switch (status.phase()) {
      case BRIEFING -> Text.of(DrillMsg.PHASE_BRIEFING);
      case WAITING -> Text.of(DrillMsg.PHASE_WAITING);
      case PREPARING -> Text.of(DrillMsg.PHASE_PREPARING);
      case RUNNING -> Text.of(DrillMsg.PHASE_RUNNING, formatTime(left == null ? 0 : left));
      case COMPARING -> Text.of(HarmMsg.COMPARING);
      case OVER -> DrillFormatter.endReason(status.end());
      case FAILED -> obstacle == null ? Text.of(DrillMsg.OBSTACLE_NOT_READY) : obstacle;
    };
  }

  /** Formats a time as "2:05". */
  public static String formatTime(long micros) {
    return ElapsedTimeFormatter.minutes(micros + SECOND - 1);
  }

  /** The time and the points that are left, or the outcome. */
  public static Text describeTask(TaskState task, long nowMicros) {
    Text stage = describeStage(task, nowMicros);
    return task.stage().isOver()
        ? stage
        : Text.of(DrillMsg.STAGE_POINTS, stage, task.task().points());
  }

  private static Text describeStage(TaskState task, long now) {
    Long due = task.dueMicros();
    return switch (task.stage()) {
      case WAITING -> Text.of(DrillMsg.STAGE_WAITING);
      case OPEN ->
          due == null
              ? Text.of(DrillMsg.STAGE_HOLDS)
              : now <= due
                  ? Text.of(DrillMsg.STAGE_OPEN, formatTime(due - now))
                  : Text.of(DrillMsg.STAGE_LATE);
      case MET -> Text.of(DrillMsg.STAGE_MET, task.task().met());
      case LATE -> Text.of(DrillMsg.STAGE_MET_LATE, task.task().met());
      case MISSED -> Text.of(DrillMsg.STAGE_MISSED);
    };
  }
}
