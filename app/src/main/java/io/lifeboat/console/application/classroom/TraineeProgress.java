package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.results.FirstAttempt;
import io.lifeboat.console.application.results.Percent;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How far a trainee is in a round, according to the trainee's own console.
 *
 * @param task the id of the current task, or null
 * @param seconds the time on the drill's clock
 * @param wrong the kinds of the wrong diagnoses; their nodes differ from cluster to cluster
 */
public record TraineeProgress(
    int round,
    Stage stage,
    @Nullable String task,
    int seconds,
    int points,
    int of,
    int hints,
    Stuck stuck,
    Set<MalfunctionKind> wrong) {
  /** Reading a hint, answering and acting all count as activity. */
  static final long IDLE_MICROS = 45_000_000;

  private static final long MICROS_PER_SECOND = 1_000_000;

  public TraineeProgress {
    wrong = Set.copyOf(wrong);
  }

  public enum Stage {
    /** The trainee reads the story, and has yet to start the drill. */
    BRIEFING,
    PREPARING,
    RUNNING,
    FINISHED,
    /** The drill reached its end, but the points or the checklist do not suffice. */
    NOT_PASSED,
    /** The trainee gave up, or the instructor ended the drill. */
    ENDED_EARLY,
    /** The trainee left the drill before its end. */
    LEFT,
    /** The drill could not start, or its fault never appeared. */
    FAILED;

    public boolean isOver() {
      return compareTo(RUNNING) > 0;
    }

    boolean isBeforeStart() {
      return this == BRIEFING || this == PREPARING;
    }

    /** Whether the drill reached an end, and so has a debrief. */
    boolean isFinished() {
      return this == FINISHED || this == NOT_PASSED || this == ENDED_EARLY;
    }
  }

  /** Why the trainee may need help. */
  public enum Stuck {
    NO,
    /** An open task is past its time limit. */
    OVERDUE,
    /** A task is open, and the trainee has done nothing for a while. */
    IDLE
  }

  /** The progress before a drill has started. */
  static TraineeProgress at(int round, Stage stage) {
    return new TraineeProgress(round, stage, null, 0, 0, 0, 0, Stuck.NO, Set.of());
  }

  /**
   * @param idleMicros how long the trainee has done nothing, on the drill's clock
   */
  static TraineeProgress of(int round, DrillReducer.DrillProgress progress, long idleMicros) {
    List<TaskState> open =
        progress.tasks().stream()
            .filter(task -> task.stage() == TaskState.Stage.OPEN && task.dueMicros() != null)
            .sorted(Comparator.comparingLong(task -> Objects.requireNonNull(task.givenMicros())))
            .toList();
    DrillScore score = ScoreCalculator.of(progress);
    return new TraineeProgress(
        round,
        switch (progress.end()) {
          case null -> Stage.RUNNING;
          case GIVEN_UP -> Stage.ENDED_EARLY;
          case NO_FAULT -> Stage.FAILED;
          case DONE, FINISHED, POSTPONED, TIME_OVER, DATA_AT_RISK ->
              score.passed() ? Stage.FINISHED : Stage.NOT_PASSED;
        },
        open.isEmpty() ? null : open.getLast().task().id(),
        (int)
            (progress
                    .time()
                    .holds()
                    .elapsedMicros(progress.time().begunMicros(), progress.time().nowMicros())
                / MICROS_PER_SECOND),
        score.points(),
        score.of(),
        progress.tasks().stream().mapToInt(TaskState::hints).sum(),
        stuck(open, progress, idleMicros),
        progress.response().diagnoses().stream()
            .filter(diagnosis -> !diagnosis.right())
            .flatMap(diagnosis -> MalfunctionKind.ofWord(diagnosis.malfunction()).stream())
            .collect(Collectors.toSet()));
  }

  private static Stuck stuck(
      List<TaskState> open, DrillReducer.DrillProgress progress, long idleMicros) {
    long now = progress.time().nowMicros();
    if (open.stream().anyMatch(task -> now > Objects.requireNonNull(task.dueMicros()))) {
      return Stuck.OVERDUE;
    }
    boolean idle =
        !open.isEmpty()
            && idleMicros >= IDLE_MICROS
            && progress
                    .time()
                    .holds()
                    .elapsedMicros(Objects.requireNonNull(open.getFirst().givenMicros()), now)
                >= IDLE_MICROS;
    return idle ? Stuck.IDLE : Stuck.NO;
  }

  TraineeProgress left() {
    return stage.isOver()
        ? this
        : new TraineeProgress(round, Stage.LEFT, null, seconds, points, of, hints, Stuck.NO, wrong);
  }

  /** False before the drill has started, and if it could not start. */
  public boolean hasScore() {
    return stage == Stage.RUNNING || stage.isFinished() || (stage == Stage.LEFT && of > 0);
  }

  Percent percent() {
    return new Percent(
        of == 0 ? 0 : points * 100 / of,
        stage == Stage.FINISHED || stage == Stage.NOT_PASSED,
        stage == Stage.FINISHED);
  }

  /** The verdict if this is the first attempt. A trainee in a class cannot pause. */
  FirstAttempt asFirst() {
    if (stage.isOver() && stage != Stage.FINISHED) {
      return FirstAttempt.NOT_PASSED;
    }
    if (hints > 0) {
      return FirstAttempt.HINT;
    }
    return stage == Stage.FINISHED ? FirstAttempt.PASSED : FirstAttempt.NOT_KNOWN;
  }

  /** The figures that are worth a write to the disk when they change. */
  List<Object> outline() {
    return List.of(round, stage, points, of, hints, wrong);
  }

  /** Whether a drill could have these figures. */
  boolean isPlausible(Drill drill) {
    return seconds >= 0
        && hints >= 0
        && points >= 0
        && points <= of
        && of <= drill.totalPoints()
        && (task == null || drill.tasks().stream().anyMatch(each -> each.id().equals(task)));
  }
}
