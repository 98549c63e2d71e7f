package io.lifeboat.console.application.training.drill.debrief;

import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.ChecklistMsg;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Checklist;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.TaskState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** One of the three things that a trainee should take from a drill. */
public record Lesson(Kind kind, Text heading, Function<Language, Text> words) {
  private static final int BEFORE_THE_RULE = 2;
  private static final int MALFUNCTIONS_NAMED = 3;
  private static final KeysByName<Checklist.Kind> ADVICE =
      KeysByName.of(Checklist.Kind.class, ChecklistMsg.class, "advice-*");

  public enum Kind {
    MISSED,
    DONE,
    RULE
  }

  /**
   * Unmet items of the checklist, the greatest losses, the greatest gains, and the drill's rule.
   */
  public static List<Lesson> of(Debrief debrief) {
    Stream<Lesson> unmet = debrief.score().checklist().unmet().map(Lesson::ofUnmetItem);
    Stream<Lesson> costly =
        debrief.score().lines().stream()
            .filter(line ->
                line.kind() != DrillScore.Kind.FLOOR
                    && line.kind() != DrillScore.Kind.RECORDED
                    && pointsLost(line) > 0)
            .sorted(Comparator.comparingInt(line -> -pointsLost(line)))
            .flatMap(line -> ofMissedPoints(line, debrief).stream());
    Stream<Lesson> done =
        debrief.tasks().stream()
            .filter(task ->
                task.stage() == TaskState.Stage.MET && debrief.earned().contains(task.task().id()))
            .sorted(Comparator.comparingInt(task -> -task.points()))
            .map(task ->
                new Lesson(Kind.DONE, Text.of(DrillMsg.LESSON_DONE), words(task.task().met())));
    Lesson rule =
        new Lesson(
            Kind.RULE,
            Text.of(DrillMsg.DEBRIEF_RULE),
            words(debrief.drill().rule().words())
                .andThen(first -> debrief.advice().stream().reduce(first, Wording::joinSentences)));
    Stream<Lesson> missed = Stream.concat(unmet, costly);
    return Stream.concat(Stream.concat(missed, done).limit(BEFORE_THE_RULE), Stream.of(rule))
        .toList();
  }

  private static Lesson ofUnmetItem(Checklist.Item item) {
    return new Lesson(
        Kind.MISSED,
        Text.of(ChecklistMsg.LESSON, item.title()),
        language -> ADVICE.text(item.kind(), item.detail().capitalised()));
  }

  private static Function<Language, Text> words(BilingualText phrase) {
    return language -> Text.of(DrillMsg.TASK_LINE, phrase.in(language));
  }

  private static int pointsLost(DrillScore.Line line) {
    return line.of() - line.points();
  }

  /** A task that never started, or was cut short, teaches nothing. */
  private static Optional<Lesson> ofMissedPoints(DrillScore.Line line, Debrief debrief) {
    Text heading = Text.of(DrillMsg.LESSON_MISSED, pointsLost(line));
    if (line.kind() != DrillScore.Kind.TASK) {
      return Optional.of(new Lesson(Kind.MISSED, heading, language -> advice(line, debrief)));
    }
    return debrief.tasks().stream()
        .filter(task ->
            task.task().id().equals(line.subject()) && task.stage() != TaskState.Stage.WAITING)
        .filter(task -> !task.isUndecidedStanding())
        .findFirst()
        .map(task ->
            new Lesson(
                Kind.MISSED,
                heading,
                language ->
                    task.stage() == TaskState.Stage.LATE
                        ? Text.of(
                            DrillMsg.LESSON_LATE,
                            task.task().cue().words().in(language),
                            line.why())
                        : Text.of(DrillMsg.TASK_LINE, task.task().notMet().in(language))));
  }

  /** The reason for a penalty, and how to avoid it. */
  private static Text advice(DrillScore.Line line, Debrief debrief) {
    Text reason = line.why().capitalised();
    Text titled =
        Text.of(DrillMsg.LESSON_LINE, DrillFormatter.lineTitle(line, debrief.drill()), line.why());
    List<Text> broken =
        debrief.truth().stream()
            .filter(span -> span.lane() == Debrief.Lane.BROKEN)
            .map(Debrief.Span::words)
            .distinct()
            .limit(MALFUNCTIONS_NAMED)
            .toList();
    return switch (line.kind()) {
      case HINTS -> Text.of(ResultMsg.ADVICE_HINTS, titled);
      case WRONG_DIAGNOSES, NEAR_MISSES ->
          broken.isEmpty()
              ? Text.of(ResultMsg.ADVICE_DIAGNOSIS_NONE, reason)
              : Text.of(ResultMsg.ADVICE_DIAGNOSIS, reason, broken);
      case UNNECESSARY_ACTIONS ->
          Text.of(
              debrief.drill().asksFor(Standard.Answered.class)
                  ? ResultMsg.ADVICE_UNNECESSARY_IN_MITIGATION
                  : ResultMsg.ADVICE_UNNECESSARY,
              reason);
      case QUORUM_ENDANGERED ->
          Text.of(
              debrief.drill().isPlannedChange()
                  ? ResultMsg.ADVICE_RESERVE
                  : ResultMsg.ADVICE_QUORUM,
              reason);
      case OWN_HARM -> Text.of(HarmMsg.ADVICE, reason);
      case SAFETY_LEVER -> Text.of(ResultMsg.ADVICE_HEAL_ALL, reason);
      case TASK, DATA_AT_RISK, FLOOR, RECORDED -> titled;
    };
  }
}
