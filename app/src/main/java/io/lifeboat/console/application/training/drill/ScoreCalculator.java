package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.Drill.Penalties;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.DrillScore.Kind;
import io.lifeboat.console.application.training.drill.DrillScore.Line;
import io.lifeboat.console.application.training.drill.TaskState.Stage;
import io.lifeboat.console.application.training.drill.TraineeAction.Rating;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the score of a drill. The rules are documented in docs/drills.md. */
public final class ScoreCalculator {
  private static final double MICROS_PER_SECOND = 1e6;

  /** No trainee responds this fast, and the time would be shown as 0.0 s. */
  private static final double AT_ONCE_SECONDS = 0.05;

  private ScoreCalculator() {}

  /** The score of a drill so far. */
  public static DrillScore of(DrillProgress course) {
    List<Line> lines = new ArrayList<>();
    course.tasks().stream()
        .filter(task -> isScored(task, course.end()))
        .forEach(task -> lines.add(scoreTask(task, course.end())));
    int of = lines.stream().mapToInt(Line::of).sum();
    addHintPenalties(course, lines);
    addDiagnosisPenalties(course, lines);
    addActionPenalties(course, lines);
    int sum = lines.stream().mapToInt(Line::points).sum();
    if (course.riskMicros() != null && sum > 0) {
      lines.add(new Line(Kind.DATA_AT_RISK, "", -sum, 0, Text.of(DrillMsg.LINE_DATA_AT_RISK)));
      sum = 0;
    } else if (sum < 0) {
      lines.add(new Line(Kind.FLOOR, "", -sum, 0, Text.of(DrillMsg.LINE_FLOOR)));
      sum = 0;
    }
    return new DrillScore(
        course.drill().id(),
        course.seed(),
        sum,
        of,
        course.end(),
        lines,
        times(course),
        course.missing(),
        course.attendance());
  }

  /** A task that was never given counts only if the drill was ended before it could be given. */
  private static boolean isScored(TaskState task, @Nullable DrillEnd end) {
    return task.stage() != Stage.WAITING
        || task.task().standard() instanceof Standard.Standing
        || end == DrillEnd.GIVEN_UP;
  }

  private static Line scoreTask(TaskState task, @Nullable DrillEnd end) {
    if (end != null && task.isUndecidedStanding()) {
      return new Line(
          Kind.TASK, task.task().id(), 0, task.task().points(), Text.of(DrillMsg.LINE_ENDED_EARLY));
    }
    Long took = task.durationMicros();
    double seconds = took == null ? 0 : took / MICROS_PER_SECOND;
    double within = task.task().withinMs() / 1_000.0;
    boolean standing = task.task().standard() instanceof Standard.Standing;
    Text why =
        switch (task.stage()) {
          case MET ->
              standing
                  ? Text.of(DrillMsg.LINE_KEPT)
                  : seconds < AT_ONCE_SECONDS
                      ? Text.of(DrillMsg.LINE_MET_BEFORE)
                      : Text.of(DrillMsg.LINE_MET, seconds, within);
          case LATE -> Text.of(DrillMsg.LINE_LATE, seconds, within);
          case MISSED ->
              standing ? Text.of(DrillMsg.LINE_NOT_KEPT) : Text.of(DrillMsg.LINE_MISSED, within);
          case WAITING -> Text.of(DrillMsg.STAGE_WAITING);
          case OPEN -> Text.of(DrillMsg.LINE_OPEN);
        };
    return new Line(Kind.TASK, task.task().id(), task.points(), task.task().points(), why);
  }

  private static void addHintPenalties(DrillProgress course, List<Line> lines) {
    for (TaskState task : course.tasks()) {
      if (task.hints() > 0) {
        lines.add(
            new Line(
                Kind.HINTS,
                task.task().id(),
                -task.hintCost(),
                0,
                Text.of(DrillMsg.LINE_HINTS, task.hints())));
      }
    }
  }

  private static void addDiagnosisPenalties(DrillProgress course, List<Line> lines) {
    Penalties penalties = course.drill().penalties();
    long wrong = course.diagnoses().stream().filter(each -> !each.right()).count();
    if (wrong > 0) {
      int cost = (int) Math.min(penalties.mostForDiagnoses(), wrong * penalties.wrongDiagnosis());
      lines.add(
          new Line(
              Kind.WRONG_DIAGNOSES, "", -cost, 0, Text.of(DrillMsg.LINE_WRONG_DIAGNOSES, wrong)));
    }
  }

  private static void addActionPenalties(DrillProgress course, List<Line> lines) {
    Penalties penalties = course.drill().penalties();
    List<Text> unnecessary =
        course.actions().stream()
            .filter(each -> each.worth() == Rating.UNNECESSARY)
            .map(ScoreCalculator::name)
            .toList();
    if (!unnecessary.isEmpty()) {
      int cost =
          (int)
              Math.min(
                  penalties.mostForActions(),
                  (long) unnecessary.size() * penalties.unnecessaryAction());
      lines.add(
          new Line(
              Kind.UNNECESSARY_ACTIONS,
              "",
              -cost,
              0,
              Text.of(DrillMsg.LINE_UNNECESSARY, unnecessary.size(), unnecessary)));
    }
    for (TraineeAction action : course.actions()) {
      if (action.endangered()) {
        lines.add(
            new Line(
                Kind.QUORUM_ENDANGERED,
                "",
                -penalties.quorumEndangered(),
                0,
                Text.of(DrillMsg.LINE_ENDANGERED, name(action))));
      }
    }
    long levers =
        course.actions().stream().filter(each -> each.worth() == Rating.SAFETY_LEVER).count();
    if (levers > 0) {
      lines.add(
          new Line(
              Kind.SAFETY_LEVER,
              "",
              -penalties.safetyLever(),
              0,
              Text.of(DrillMsg.LINE_SAFETY_LEVER)));
    }
  }

  /** A short name of a command with its nodes. */
  static Text name(TraineeAction action) {
    return CommandText.of(action.command()).name();
  }

  // Times

  private static DrillScore.Times times(DrillProgress course) {
    StartedMalfunction first =
        course.malfunctions().isEmpty() ? null : course.malfunctions().getFirst();
    Long broke = first == null ? null : (Long) first.atMicros();
    Long acknowledged =
        broke == null
            ? null
            : course.acknowledged().stream()
                .filter(each -> each.raisedMicros() >= broke)
                .min(Comparator.comparingLong(DrillReducer.Acknowledgement::raisedMicros))
                .map(each -> course.holds().elapsedMicros(each.raisedMicros(), each.atMicros()))
                .orElse(null);
    Long diagnosed = first == null ? null : first.diagnosedMicros();
    return new DrillScore.Times(
        acknowledged,
        elapsedMicros(course, broke, diagnosed),
        broke == null ? null : elapsedMicros(course, broke, restoredMicros(course, broke)),
        course.unservedMicros(course.nowMicros()));
  }

  private static @Nullable Long elapsedMicros(
      DrillProgress course, @Nullable Long from, @Nullable Long to) {
    return from == null || to == null
        ? null
        : (Long) Math.max(0, course.holds().elapsedMicros(from, to));
  }

  private static @Nullable Long restoredMicros(DrillProgress course, long brokeMicros) {
    return course.tasks().stream()
        .filter(task -> task.stage() == Stage.MET || task.stage() == Stage.LATE)
        .filter(task -> task.task().standard().isRecovery())
        .flatMap(task -> Stream.ofNullable(restoredMicros(task, brokeMicros)))
        .map(Objects::requireNonNull)
        .max(Long::compare)
        .orElse(null);
  }

  /** When the cluster met the task's requirement, which may be before the task was given. */
  private static @Nullable Long restoredMicros(TaskState task, long brokeMicros) {
    Long since = task.heldSinceMicros();
    return since != null && since > brokeMicros ? since : task.endedMicros();
  }
}
