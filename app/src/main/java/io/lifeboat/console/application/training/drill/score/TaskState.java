package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Standard;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress of one task. Times are in microseconds on the fact clock.
 *
 * @param givenMicros when it was given, or null before
 * @param heldSinceMicros since when its requirement on the cluster holds, even before it was given;
 *     null while it does not
 * @param endedMicros when it was completed or failed; null while it is open
 * @param hints how many hints the trainee has read
 * @param pausedMicros the holds and pauses of the machine while it was open, which extend its limit
 */
public record TaskState(
    DrillTask task,
    Stage stage,
    @Nullable Long givenMicros,
    @Nullable Long heldSinceMicros,
    @Nullable Long endedMicros,
    int hints,
    long pausedMicros) {

  /** The states of a task. */
  public enum Stage {
    /** The task has not been assigned yet. */
    WAITING,
    OPEN,
    MET,
    /** Completed late, but within twice the time limit. */
    LATE,
    MISSED;

    /** Whether it can no longer change. */
    public boolean isOver() {
      return this == MET || this == LATE || this == MISSED;
    }
  }

  /** For tasks that were given: a mitigation comes first, then the newest. */
  public static final Comparator<TaskState> URGENT_FIRST =
      Comparator.comparing((TaskState each) -> !each.task.standard().isMitigation())
          .thenComparingLong(each -> -Objects.requireNonNull(each.givenMicros));

  private static final long MICROS_PER_MS = 1_000;

  static TaskState waiting(DrillTask task) {
    return new TaskState(task, Stage.WAITING, null, null, null, 0, 0);
  }

  /** Its time limit; null for a condition that must hold throughout, or before it was given. */
  public @Nullable Long dueMicros() {
    return givenMicros == null || task.withinMs() == 0
        ? null
        : (Long) (givenMicros + pausedMicros + task.withinMs() * MICROS_PER_MS);
  }

  /** How long it took, or null. */
  public @Nullable Long durationMicros() {
    return givenMicros == null || endedMicros == null
        ? null
        : (Long) Math.max(0, endedMicros - givenMicros - pausedMicros);
  }

  TaskState markAssigned(long atMicros) {
    return stage != Stage.WAITING
        ? this
        : new TaskState(task, Stage.OPEN, atMicros, heldSinceMicros, null, hints, pausedMicros);
  }

  /**
   * Marks the requirement as met at this time.
   *
   * @param heldLaterMicros holds after that time, while the result was still being confirmed
   */
  TaskState markMet(long atMicros, long heldLaterMicros) {
    Long due = dueMicros();
    Stage next = due == null || atMicros <= due - heldLaterMicros ? Stage.MET : Stage.LATE;
    return new TaskState(
        task, next, givenMicros, heldSinceMicros, atMicros, hints, pausedMicros - heldLaterMicros);
  }

  /** The author's text would say that the change was made. */
  TaskState markPostponed(long atMicros) {
    return new TaskState(task, Stage.MET, givenMicros, null, atMicros, hints, pausedMicros)
        .withFeedback(Text.of(DrillMsg.POSTPONED_MET));
  }

  /** Replaces the author's text on the outcome that this task has. */
  TaskState withFeedback(Text feedback) {
    DrillTask changed =
        new DrillTask(
            task.id(),
            task.cue(),
            task.standard(),
            task.withinMs(),
            isCompleted() ? BilingualText.of(feedback) : task.met(),
            isCompleted() ? task.notMet() : BilingualText.of(feedback),
            task.hints(),
            task.points());
    return new TaskState(
        changed, stage, givenMicros, heldSinceMicros, endedMicros, hints, pausedMicros);
  }

  TaskState markMissed(long atMicros) {
    return new TaskState(task, Stage.MISSED, givenMicros, null, atMicros, hints, pausedMicros);
  }

  TaskState withHeldSince(@Nullable Long sinceMicros) {
    return Objects.equals(sinceMicros, heldSinceMicros)
        ? this
        : new TaskState(task, stage, givenMicros, sinceMicros, endedMicros, hints, pausedMicros);
  }

  TaskState withPause(long fromMicros, long untilMicros) {
    if (stage != Stage.OPEN || givenMicros == null) {
      return this;
    }
    long lost = Math.max(0, untilMicros - Math.max(fromMicros, givenMicros));
    return new TaskState(
        task, stage, givenMicros, heldSinceMicros, endedMicros, hints, pausedMicros + lost);
  }

  TaskState withHintsRead(int number) {
    int read = Math.max(hints, Math.min(number, task.hints().size()));
    return new TaskState(
        task, stage, givenMicros, heldSinceMicros, endedMicros, read, pausedMicros);
  }

  /** When the task fails, which is after twice its time limit. */
  long expiryMicros() {
    Long given = givenMicros;
    return given == null
        ? Long.MAX_VALUE
        : given + pausedMicros + 2 * task.withinMs() * MICROS_PER_MS;
  }

  /** Whether it was done, in time or late. */
  public boolean isCompleted() {
    return stage == Stage.MET || stage == Stage.LATE;
  }

  /** Its points. */
  public int points() {
    return switch (stage) {
      case MET -> task.points();
      case LATE -> task.points() / 2;
      case WAITING, OPEN, MISSED -> 0;
    };
  }

  /** Whether this is a standing task that has held so far, but not to the drill's regular end. */
  public boolean isUndecidedStanding() {
    return task.standard() instanceof Standard.Standing && !stage.isOver();
  }

  /** The cost of the hints that were read. */
  public int hintCost() {
    return task.hints().stream().limit(hints).mapToInt(DrillTask.Hint::cost).sum();
  }
}
