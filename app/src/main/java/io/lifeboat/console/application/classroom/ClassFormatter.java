package io.lifeboat.console.application.classroom;

import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.results.Cases;
import io.lifeboat.console.application.results.CourseNumbers;
import io.lifeboat.console.application.results.FirstAttempt;
import io.lifeboat.console.application.text.BilingualText;
import io.lifeboat.console.application.text.ClassMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the state of a class. */
public final class ClassFormatter {
  private static final KeysByName<ClassStatus> STATUSES =
      KeysByName.of(ClassStatus.class, ClassMsg.class, "status-*");

  private ClassFormatter() {}

  public static Text status(ClassClient client) {
    return STATUSES.text(client.status(), client.line().address(), client.name());
  }

  /** The title, after the drill's number if it is part of the course. */
  public static Text title(Drill drill) {
    OptionalInt number = CourseNumbers.of(drill.id());
    return number.isPresent()
        ? Text.of(ClassMsg.NUMBERED, number.getAsInt(), drill.title())
        : Text.of(DeploymentMsg.PLAIN, drill.title());
  }

  public static Text round(ClassPlan.Round round, ClassPlan plan) {
    return Text.of(
        round.seats().isEmpty() ? ClassMsg.ROUND : ClassMsg.ROUND_SELECTED,
        plan.conceals(round.drill()) ? round.drill().titleWhilePlayed() : title(round.drill()),
        String.valueOf(round.seed()),
        round.seats().size());
  }

  /** The most common wrong answer in the latest drill. */
  public static Optional<Text> wrongAnswer(List<ClassRow> rows, ClassPlan plan) {
    return plan.latest()
        .flatMap(
            round -> WrongAnswer.mostCommon(rows, round.drill()).map(most -> answer(most, round)));
  }

  private static Text answer(WrongAnswer most, ClassPlan.Round round) {
    boolean rightKind =
        round.drill().selectMalfunctions(round.seed()).stream()
            .anyMatch(malfunction -> malfunction.kind() == most.kind());
    return Text.of(
        rightKind ? ClassMsg.WRONG_PLACE : ClassMsg.WRONG_ANSWER,
        most.kind().label(),
        most.trainees(),
        most.of());
  }

  public static Text summary(ClassFolder.Summary past) {
    return Text.of(
        past.ended() ? ClassMsg.PAST_ENDED : ClassMsg.PAST_NOT_ENDED,
        past.folder().date(),
        past.trainees(),
        past.recordings());
  }

  /** Why a class or its files could not be used. */
  public static Text reason(IOException e) {
    return switch (e) {
      case ClassFolder.InUseException _ -> Text.of(ClassMsg.REASON_IN_USE);
      case ClassFolder.DamagedException damaged ->
          Text.of(ClassMsg.REASON_DAMAGED, damaged.getFile());
      default -> FileErrorText.of(e);
    };
  }

  public static Text state(ClassRow row) {
    TraineeProgress progress = row.progress();
    Text state = Text.of(progress == null ? ClassMsg.STATE_WAITING : stage(progress.stage()));
    if (row.attempts() > 1) {
      state = Text.of(ClassMsg.STATE_ATTEMPT, state, row.attempts());
    }
    if (row.upload() == ClassRow.Upload.CUT_OFF) {
      state = Text.of(ClassMsg.STATE_CUT_OFF, state);
    }
    if (row.isDone()) {
      return state;
    }
    if (progress != null && progress.stage().isOver() && row.upload() == ClassRow.Upload.PENDING) {
      state = Text.of(ClassMsg.STATE_UPLOADING, state);
    }
    return row.connected() ? state : Text.of(ClassMsg.STATE_OFFLINE, state);
  }

  private static MessageKey stage(TraineeProgress.Stage stage) {
    return switch (stage) {
      case BRIEFING -> ClassMsg.STATE_BRIEFING;
      case PREPARING -> ClassMsg.STATE_PREPARING;
      case RUNNING -> ClassMsg.STATE_RUNNING;
      case FINISHED -> ClassMsg.STATE_FINISHED;
      case NOT_PASSED -> ClassMsg.STATE_NOT_PASSED;
      case ENDED_EARLY -> ResultMsg.END_GIVEN_UP;
      case LEFT -> ClassMsg.STATE_LEFT;
      case FAILED -> ClassMsg.STATE_FAILED;
    };
  }

  /** Empty before the drill has started. */
  public static Optional<Text> score(ClassRow row) {
    return Optional.ofNullable(row.progress())
        .filter(TraineeProgress::hasScore)
        .map(progress -> Text.of(ClassMsg.SCORE, progress.points(), progress.of()));
  }

  /**
   * The cases passed at the first attempt, such as "2 of 4: 1, A · not known: 3".
   *
   * @param headings by the id of the drill. A case has that of the trainee's first drill of it
   */
  public static Optional<Text> firstAttempts(ClassRow row, Map<String, String> headings) {
    Cases cases = row.cases();
    if (cases.tried() == 0) {
      return Optional.empty();
    }
    Text text = Text.of(ResultMsg.FIRST_COUNT, cases.passed(), cases.tried());
    if (cases.passed() > 0) {
      text = Text.of(ClassMsg.FIRST_CASES, text, headingsOf(row, FirstAttempt.PASSED, headings));
    }
    String open = headingsOf(row, FirstAttempt.NOT_KNOWN, headings);
    return Optional.of(open.isEmpty() ? text : Text.of(ClassMsg.FIRST_NOT_KNOWN, text, open));
  }

  private static String headingsOf(
      ClassRow row, FirstAttempt verdict, Map<String, String> headings) {
    return row.cases().with(verdict).stream()
        .flatMap(id ->
            headings.entrySet().stream()
                .filter(each -> Cases.idOf(each.getKey()).equals(id))
                .filter(each -> row.results().containsKey(each.getKey()))
                .limit(1))
        .map(Map.Entry::getValue)
        .collect(Collectors.joining(", "));
  }

  /** The words come from the instructor's own copy of the drill. */
  public static Optional<BilingualText> task(ClassRow row) {
    TraineeProgress progress = row.progress();
    return Stream.ofNullable(row.round())
        .flatMap(round -> round.drill().tasks().stream())
        .filter(task -> progress != null && task.id().equals(progress.task()))
        .map(task -> task.cue().words())
        .findFirst();
  }

  /** Empty if the trainee is not stuck, or if that is not known because they are offline. */
  public static Optional<Text> stuck(ClassRow row) {
    TraineeProgress progress = row.progress();
    return switch (progress == null || !row.connected()
        ? TraineeProgress.Stuck.NO
        : progress.stuck()) {
      case NO -> Optional.empty();
      case OVERDUE -> Optional.of(Text.of(ClassMsg.STUCK_OVERDUE));
      case IDLE -> Optional.of(Text.of(ClassMsg.STUCK_IDLE));
    };
  }
}
