package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.FinalScore;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.trainee.Attendance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The score of a drill, line by line. The score is the sum of all lines, but clamped between 0 and
 * {@code of}. It is 0 when acknowledged data was put at risk.
 *
 * @param of the points of all tasks that count
 * @param disqualification why it is not passed with any score, or null
 * @param end why the drill ended, or null while it runs; the score is then preliminary
 * @param missing how many facts are missing; if there are any, the score may be wrong
 */
public record DrillScore(
    String drill,
    long seed,
    int points,
    int of,
    int passPercent,
    Checklist checklist,
    @Nullable Text disqualification,
    @Nullable DrillEnd end,
    List<Line> lines,
    Times times,
    long missing,
    Attendance attendance) {
  public DrillScore {
    lines = List.copyOf(lines);
  }

  /** The kinds of lines. */
  public enum Kind {
    TASK,
    HINTS,
    WRONG_DIAGNOSES,
    NEAR_MISSES,
    UNNECESSARY_ACTIONS,
    QUORUM_ENDANGERED,
    SAFETY_LEVER,
    /** Harm that neither doing nothing nor a good play had. */
    OWN_HARM,
    DATA_AT_RISK,
    /** Brings a negative total back to zero. */
    FLOOR,
    /** The difference to the final score in the recording, which other rules gave. */
    RECORDED
  }

  /**
   * One line of the score.
   *
   * @param subject the name of the task, or empty
   * @param points the points; negative for a penalty
   * @param of the highest possible points
   */
  public record Line(Kind kind, String subject, int points, int of, Text why) {}

  /**
   * Durations in microseconds; null for events that did not happen.
   *
   * @param acknowledgeMicros how long the first acknowledged alarm after a malfunction waited
   * @param diagnoseMicros from the first malfunction to its correct diagnosis
   * @param restoreMicros from the first malfunction until the cluster met the last completed task
   *     that restores something
   * @param unservedMicros how long the service was unavailable
   * @param slowMicros the part of that in which the answers were only slow
   * @param writesRefusedMicros how long all writes were refused, even if reads were served
   * @param pausedMicros how long the clock was stopped for a trainee on call
   */
  public record Times(
      @Nullable Long acknowledgeMicros,
      @Nullable Long diagnoseMicros,
      @Nullable Long restoreMicros,
      long unservedMicros,
      long slowMicros,
      long writesRefusedMicros,
      long pausedMicros) {}

  public FinalScore toFinalScore() {
    return new FinalScore(points, of, passed());
  }

  /** This score with the result that it had when it was played, and a line that says so. */
  DrillScore settledBy(FinalScore recorded) {
    if (recorded.equals(toFinalScore())) {
      return this;
    }
    boolean reachesMark = percent(recorded.points(), recorded.of()) >= passPercent;
    boolean isPossible =
        recorded.points() >= 0
            && recorded.points() <= recorded.of()
            && (reachesMark || !recorded.passed());
    return isPossible
        ? with(recorded, passed() ? DrillMsg.LINE_RECORDED_PASSES : DrillMsg.LINE_RECORDED_FAILS)
        : with(toFinalScore(), DrillMsg.LINE_RECORDED_IMPOSSIBLE);
  }

  private DrillScore with(FinalScore recorded, DrillMsg why) {
    Line difference =
        new Line(
            Kind.RECORDED,
            "",
            recorded.points() - points,
            recorded.of() - of,
            Text.of(why, points, of));
    boolean isDisqualified =
        !recorded.passed()
            && (disqualification != null
                || percent(recorded.points(), recorded.of()) >= passPercent);
    return new DrillScore(
        drill,
        seed,
        recorded.points(),
        recorded.of(),
        passPercent,
        checklist,
        isDisqualified
            ? Objects.requireNonNullElse(disqualification, Text.of(DrillMsg.FAILED_WHEN_PLAYED))
            : null,
        end,
        Stream.concat(lines.stream(), Stream.of(difference)).toList(),
        times,
        missing,
        attendance);
  }

  /** Why the recorded result and that of the events differ; empty if they do not. */
  public Optional<Text> discrepancy() {
    return lines.stream().filter(line -> line.kind() == Kind.RECORDED).map(Line::why).findFirst();
  }

  /** False while the drill runs. */
  public boolean passed() {
    return end != null && disqualification == null && percent() >= passPercent;
  }

  /** The percentage from 0 to 100, rounded down; 0 when there were no points. */
  public int percent() {
    return percent(points, of);
  }

  private static int percent(int points, int of) {
    return of == 0 ? 0 : points * 100 / of;
  }
}
