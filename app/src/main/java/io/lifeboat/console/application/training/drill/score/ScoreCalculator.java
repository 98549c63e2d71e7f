package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.FinalScore;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.narration.CommandText;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.CommandNames;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.Drill.Penalties;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore.Kind;
import io.lifeboat.console.application.training.drill.score.DrillScore.Line;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import io.lifeboat.console.application.training.drill.score.TraineeAction.Rating;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the score of a drill. The rules are documented in docs/teaching/drills.md. */
public final class ScoreCalculator {
  private static final double MICROS_PER_SECOND = 1e6;

  /** No trainee responds this fast, and the time would be shown as 0.0 s. */
  private static final double AT_ONCE_SECONDS = 0.05;

  private static final int OWN_HARM_POINTS = 5;

  private static final Set<String> TERMINAL_WORK =
      ImmutableSet.of(
          "rebuild", "add-node", "remove-node", "replace-node", "renew-certificates", "heal-all");

  private ScoreCalculator() {}

  /** The score of a drill so far. */
  public static DrillScore of(DrillProgress progress) {
    DrillScore score = byTheRules(progress);
    FinalScore recorded = progress.finalScore();
    return recorded == null ? score : score.settledBy(recorded);
  }

  private static DrillScore byTheRules(DrillProgress progress) {
    List<Line> lines = new ArrayList<>();
    progress.tasks().stream()
        .filter(task -> isScored(task, progress))
        .forEach(task -> lines.add(scoreTask(task, progress)));
    int of = lines.stream().mapToInt(Line::of).sum();
    addHintPenalties(progress, lines);
    addDiagnosisPenalties(progress, lines);
    addActionPenalties(progress, lines);
    Harms.ownOf(progress)
        .forEach(
            harm -> lines.add(new Line(Kind.OWN_HARM, "", -OWN_HARM_POINTS, 0, harm.describe())));
    int sum = lines.stream().mapToInt(Line::points).sum();
    if (progress.data().riskMicros() != null && sum > 0) {
      lines.add(
          new Line(
              Kind.DATA_AT_RISK,
              "",
              -sum,
              0,
              Text.of(DrillMsg.LINE_DATA_AT_RISK, DataCheck.describeHarm(progress))));
      sum = 0;
    } else if (sum < 0) {
      lines.add(new Line(Kind.FLOOR, "", -sum, 0, Text.of(DrillMsg.LINE_FLOOR)));
      sum = 0;
    }
    Checklist checklist = Checklist.of(progress);
    return new DrillScore(
        progress.drill().id(),
        progress.seed(),
        sum,
        of,
        progress.drill().passPercent(),
        checklist,
        disqualification(progress, checklist),
        progress.end(),
        lines,
        times(progress),
        progress.missing(),
        progress.attendance());
  }

  /** Why the drill is not passed with any score; null if there is no such reason. */
  private static @Nullable Text disqualification(DrillProgress progress, Checklist checklist) {
    if (progress.data().riskMicros() != null) {
      return DataCheck.describeHarm(progress);
    }
    if (progress.end() == DrillEnd.GIVEN_UP) {
      return Text.of(DrillMsg.FAILED_ENDED_EARLY);
    }
    return isRepairedByButton(progress)
        ? Text.of(DrillMsg.FAILED_BUTTONS)
        : checklist.objection().orElse(null);
  }

  /** Whether only open items of the checklist keep the trainee from passing. */
  public static boolean awaitsChecklist(DrillProgress progress) {
    DrillScore score = of(progress);
    int standing =
        progress.tasks().stream()
            .filter(TaskState::isUndecidedStanding)
            .mapToInt(task -> task.task().points())
            .sum();
    int notGiven =
        progress.tasks().stream()
            .filter(task -> task.stage() == Stage.WAITING && !task.isUndecidedStanding())
            .mapToInt(task -> task.task().points())
            .sum();
    List<TaskState> dropped =
        progress.tasks().stream().filter(task -> isDropped(task, progress)).toList();
    int earned = score.points() + standing - dropped.stream().mapToInt(TaskState::points).sum();
    int of = score.of() - notGiven - dropped.stream().mapToInt(task -> task.task().points()).sum();
    return !score.checklist().holds()
        && !score.checklist().hasFailed()
        && !isRepairedByButton(progress)
        && earned * 100 >= of * score.passPercent();
  }

  /** Whether the console did the work of a drill that is about the cluster's own tools. */
  private static boolean isRepairedByButton(DrillProgress progress) {
    return progress.drill().needsTerminal()
        && progress.response().actions().stream()
            .filter(each -> each.outcome() instanceof Outcome.Ok)
            .map(each -> CommandNames.of(each.command()))
            .anyMatch(name -> TERMINAL_WORK.contains(name) && !progress.drill().expects(name));
  }

  /** A task that was never given counts, unless the alarm that it waited for was never raised. */
  static boolean isScored(TaskState task, DrillProgress progress) {
    if (task.stage() != Stage.WAITING || progress.end() == null) {
      return true;
    }
    return switch (task.task().cue().when()) {
      case Cue.Raised _ ->
          progress.end() == DrillEnd.GIVEN_UP
              || task.task().standard() instanceof Standard.Standing;
      case Cue.After after ->
          progress.tasks().stream()
              .noneMatch(
                  each -> each.task().id().equals(after.task()) && !isScored(each, progress));
      case Cue.At _, Cue.Broken _ -> true;
    };
  }

  /** Whether the task counts for nothing, because the trainee had no chance to earn it. */
  public static boolean isDropped(TaskState task, DrillProgress progress) {
    return progress.drill().drops(task.task()) || BusyMachine.hasMitigated(task, progress);
  }

  private static Line scoreTask(TaskState task, DrillProgress progress) {
    int points = task.task().points();
    // Until the end, the points so far must not tell.
    if (progress.end() != null && isDropped(task, progress)) {
      DrillMsg why =
          progress.drill().drops(task.task()) ? DrillMsg.LINE_DROPPED : DrillMsg.LINE_DROPPED_BUSY;
      return new Line(Kind.TASK, task.task().id(), 0, 0, Text.of(why));
    }
    if (task.stage() == Stage.MISSED && TaskEvaluator.isNearMiss(task, progress)) {
      return new Line(
          Kind.TASK, task.task().id(), points / 2, points, Text.of(DrillMsg.LINE_NEAR_MISS));
    }
    if (progress.end() != null && task.isUndecidedStanding()) {
      return new Line(
          Kind.TASK, task.task().id(), 0, task.task().points(), Text.of(DrillMsg.LINE_ENDED_EARLY));
    }
    if (task.task().standard() instanceof Standard.Changed
        && progress.end() == DrillEnd.POSTPONED
        && task.heldSinceMicros() == null) {
      DrillMsg why = task.isCompleted() ? DrillMsg.LINE_POSTPONED : DrillMsg.LINE_POSTPONED_WRONGLY;
      return new Line(Kind.TASK, task.task().id(), task.points(), points, Text.of(why));
    }
    Long took = task.durationMicros();
    double seconds = took == null ? 0 : took / MICROS_PER_SECOND;
    double within = task.task().withinMs() / 1_000.0;
    boolean standing = task.task().standard() instanceof Standard.Standing;
    Text reason =
        switch (task.stage()) {
          case MET ->
              standing
                  ? describeKept(task, progress)
                  : seconds < AT_ONCE_SECONDS
                      ? Text.of(DrillMsg.LINE_MET_BEFORE)
                      : Text.of(DrillMsg.LINE_MET, seconds, within);
          case LATE -> Text.of(DrillMsg.LINE_LATE, seconds, within);
          case MISSED ->
              standing ? Text.of(DrillMsg.LINE_NOT_KEPT) : Text.of(DrillMsg.LINE_MISSED, within);
          case WAITING -> Text.of(DrillMsg.STAGE_WAITING);
          case OPEN -> Text.of(DrillMsg.LINE_OPEN);
        };
    return new Line(Kind.TASK, task.task().id(), task.points(), task.task().points(), reason);
  }

  private static Text describeKept(TaskState task, DrillProgress progress) {
    long now = progress.time().nowMicros();
    return task.task().standard() instanceof Standard.KeepServing(long mostMs)
            && progress.unservedMicros(now) > mostMs * 1_000
        ? Text.of(DrillMsg.LINE_EXCUSED, progress.excusedMicros(now) / MICROS_PER_SECOND)
        : Text.of(DrillMsg.LINE_KEPT);
  }

  private static void addHintPenalties(DrillProgress progress, List<Line> lines) {
    for (TaskState task : progress.tasks()) {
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

  private static void addDiagnosisPenalties(DrillProgress progress, List<Line> lines) {
    Penalties penalties = progress.drill().penalties();
    long wrong = count(progress, Diagnosis.Verdict.WRONG);
    long near = count(progress, Diagnosis.Verdict.NEAR);
    int most = penalties.mostForDiagnoses();
    int cost = (int) Math.min(most, wrong * penalties.wrongDiagnosis());
    if (wrong > 0) {
      lines.add(
          new Line(
              Kind.WRONG_DIAGNOSES, "", -cost, 0, Text.of(DrillMsg.LINE_WRONG_DIAGNOSES, wrong)));
    }
    if (near > 0) {
      int nearCost = (int) Math.min(most - cost, near * (penalties.wrongDiagnosis() / 3));
      lines.add(
          new Line(Kind.NEAR_MISSES, "", -nearCost, 0, Text.of(DrillMsg.LINE_NEAR_MISSES, near)));
    }
  }

  private static long count(DrillProgress progress, Diagnosis.Verdict verdict) {
    return progress.response().diagnoses().stream()
        .filter(each -> each.verdict() == verdict)
        .count();
  }

  private static void addActionPenalties(DrillProgress progress, List<Line> lines) {
    Penalties penalties = progress.drill().penalties();
    List<Text> unnecessary =
        progress.response().actions().stream()
            .filter(each -> each.rating() == Rating.UNNECESSARY)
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
    for (TraineeAction action : progress.response().actions()) {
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
    Checklist.Finding unsafeStep = progress.change().unsafeStep();
    if (unsafeStep != null
        && progress.response().actions().stream().noneMatch(TraineeAction::endangered)) {
      lines.add(
          new Line(
              Kind.QUORUM_ENDANGERED, "", -penalties.quorumEndangered(), 0, unsafeStep.detail()));
    }
    long levers =
        progress.response().actions().stream()
            .filter(each -> each.rating() == Rating.SAFETY_LEVER)
            .count();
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
  public static Text name(TraineeAction action) {
    return CommandText.of(action.command()).name();
  }

  // Times

  private static DrillScore.Times times(DrillProgress progress) {
    StartedMalfunction first =
        progress.malfunctions().isEmpty() ? null : progress.malfunctions().getFirst();
    Long broke = first == null ? null : (Long) first.atMicros();
    Long acknowledged =
        broke == null
            ? null
            : TaskEvaluator.countedAcknowledgements(progress)
                .filter(each ->
                    !progress.drill().isOnCall()
                        || progress
                            .left()
                            .state()
                            .run()
                            .deployment()
                            .external()
                            .isPage(each.alarm().kind()))
                .min(Comparator.comparingLong(DrillReducer.Acknowledgement::raisedMicros))
                .map(each ->
                    progress.time().holds().elapsedMicros(each.raisedMicros(), each.atMicros()))
                .orElse(null);
    Long diagnosed = first == null ? null : first.diagnosedMicros();
    return new DrillScore.Times(
        acknowledged,
        elapsedMicros(progress, broke, diagnosed),
        broke == null || !Checklist.isRecovered(progress)
            ? null
            : elapsedMicros(progress, broke, restoredMicros(progress, broke)),
        progress.unservedMicros(progress.time().nowMicros()),
        slowMicros(progress),
        progress.outages().writesRefusedMicros(),
        progress.drill().isOnCall()
            ? progress
                .time()
                .holds()
                .pausedMicros(progress.time().begunMicros(), progress.time().nowMicros())
            : 0);
  }

  /** A gap between two answers was only a wait if all its requests were answered in the end. */
  private static long slowMicros(DrillProgress progress) {
    ConsoleState state = progress.left().state();
    ServiceAccount account = state.client().account();
    DrillTime time = progress.time();
    if (progress.end() == null || !account.knowsDueTimes()) {
      return 0;
    }
    long slow = 0;
    for (Interval<ClientAvailability> gap :
        state.timeline().stalls().within(time.begunMicros(), time.nowMicros())) {
      long from = Math.max(time.begunMicros(), gap.fromMicros());
      long to = gap.endMicros(time.nowMicros());
      RequestCounts due = account.between(from - ServiceAccount.SLOT_MICROS, to).counts();
      if (due.answered() > 0 && due.answered() == due.due()) {
        slow += time.holds().elapsedMicros(from, to);
      }
    }
    return Math.min(slow, progress.unservedMicros(time.nowMicros()));
  }

  private static @Nullable Long elapsedMicros(
      DrillProgress progress, @Nullable Long from, @Nullable Long to) {
    return from == null || to == null
        ? null
        : (Long) Math.max(0, progress.time().holds().elapsedMicros(from, to));
  }

  public static @Nullable Long restoredMicros(DrillProgress progress, long brokeMicros) {
    // A change of members is one step of a recovery.
    if (progress.tasks().stream()
        .anyMatch(
            task -> task.task().standard() instanceof Standard.Members && !task.isCompleted())) {
      return null;
    }
    return progress.tasks().stream()
        .filter(TaskState::isCompleted)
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
