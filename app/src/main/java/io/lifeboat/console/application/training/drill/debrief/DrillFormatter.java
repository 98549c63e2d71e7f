package io.lifeboat.console.application.training.drill.debrief;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKey;
import io.lifeboat.console.application.state.narration.LogbookEvents;
import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.HarmMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.OnCallMsg;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.ShellMsg;
import io.lifeboat.console.application.text.SiteMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.text.WorkerMsg;
import io.lifeboat.console.application.training.drill.file.Change;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.RequestGroup;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import io.lifeboat.console.application.training.drill.score.Holds;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.Shares;
import io.lifeboat.console.application.training.drill.score.TraineeAction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes drills with the texts of the bundle {@code drills}. */
public final class DrillFormatter {
  private static final double MICROS_PER_SECOND = 1e6;
  private static final double MS_PER_SECOND = 1e3;
  private static final KeysByName<DrillEnd> ENDS =
      KeysByName.of(DrillEnd.class, DrillMsg.class, "end-*");
  private static final KeysByName<Diagnosis.Verdict> VERDICTS =
      KeysByName.of(Diagnosis.Verdict.class, DrillMsg.class, "said-*");

  private DrillFormatter() {}

  /** Why a drill ended; null while it runs. */
  public static Text endReason(@Nullable DrillEnd end) {
    return end == null ? Text.of(DrillMsg.END_NOT_YET) : ENDS.text(end);
  }

  /** Whether the drill is passed, and why. */
  public static Text verdict(DrillScore score) {
    long pausedMicros = score.times().pausedMicros();
    if (pausedMicros == 0) {
      return passOrFail(score);
    }
    return Holds.hasKnownLength(pausedMicros)
        ? Text.of(OnCallMsg.PAUSED, passOrFail(score), Math.ceilDiv(pausedMicros, 1_000_000))
        : Text.of(OnCallMsg.PAUSED_CLUSTER, passOrFail(score));
  }

  /** The verdict with the points. */
  public static Text outcome(DrillScore score) {
    Text total = Text.of(DrillMsg.DEBRIEF_TOTAL, score.points(), score.of(), score.percent());
    return score.passed()
        ? Text.of(ShellMsg.PASSED, total)
        : Text.of(ShellMsg.FAILED, verdict(score), total);
  }

  /** The points, with the verdict if they do not decide it. */
  public static Text total(DrillScore score) {
    DrillMsg words =
        score.disqualification() == null ? DrillMsg.DEBRIEF_TOTAL : DrillMsg.DEBRIEF_TOTAL_FAILED;
    return Text.of(words, score.points(), score.of(), score.percent());
  }

  /** The percentage, which says so if the drill is failed. */
  public static Text percent(DrillScore score) {
    boolean isFailed = score.end() != null && !score.passed();
    return Text.of(
        isFailed ? ResultMsg.PERCENT_NOT_PASSED : ResultMsg.SCORE_PERCENT, score.percent());
  }

  private static Text passOrFail(DrillScore score) {
    Text reason = score.disqualification();
    if (score.end() == null) {
      return Text.of(DrillMsg.FAILED, Text.of(DrillMsg.FAILED_UNFINISHED));
    }
    return score.passed()
        ? Text.of(DrillMsg.PASSED, score.passPercent())
        : Text.of(
            DrillMsg.FAILED,
            reason == null
                ? Text.of(DrillMsg.FAILED_POINTS, score.passPercent(), score.percent())
                : reason);
  }

  /** A diagnosis with its verdict, and with what speaks against it. */
  public static Text verdict(Diagnosis diagnosis) {
    Text said = VERDICTS.text(diagnosis.verdict(), diagnosis(diagnosis));
    Text objection = diagnosis.objection();
    return objection == null ? said : Text.of(DrillMsg.SAID_WHY, said, objection);
  }

  /** The title of a line of the score. */
  public static Text lineTitle(DrillScore.Line line) {
    return switch (line.kind()) {
      case TASK -> Text.of(DrillMsg.SUBJECT_TASK, line.subject());
      case HINTS -> Text.of(DrillMsg.SUBJECT_HINTS, line.subject());
      case WRONG_DIAGNOSES -> Text.of(DrillMsg.SUBJECT_WRONG_DIAGNOSES);
      case NEAR_MISSES -> Text.of(DrillMsg.SUBJECT_NEAR_MISSES);
      case UNNECESSARY_ACTIONS -> Text.of(DrillMsg.SUBJECT_UNNECESSARY);
      case QUORUM_ENDANGERED -> Text.of(DrillMsg.SUBJECT_QUORUM);
      case SAFETY_LEVER -> Text.of(DrillMsg.SUBJECT_LEVER);
      case OWN_HARM -> Text.of(HarmMsg.SUBJECT);
      case DATA_AT_RISK -> Text.of(DrillMsg.SUBJECT_DATA);
      case FLOOR -> Text.of(DrillMsg.SUBJECT_FLOOR);
      case RECORDED -> Text.of(DrillMsg.SUBJECT_RECORDED);
    };
  }

  /** The title of a line of the score, with the task's number instead of its id. */
  public static Text lineTitle(DrillScore.Line line, Drill drill) {
    return switch (line.kind()) {
      case TASK -> Text.of(DrillMsg.NUMBERED_TASK, taskNumber(drill, line.subject()));
      case HINTS -> Text.of(DrillMsg.NUMBERED_HINTS, taskNumber(drill, line.subject()));
      default -> lineTitle(line);
    };
  }

  /** The position of a task in its drill, starting at 1. */
  public static int taskNumber(Drill drill, String task) {
    return drill.tasks().stream().map(DrillTask::id).toList().indexOf(task) + 1;
  }

  /** The durations, one line for each. What no task asks for is not reported as missing. */
  public static List<Text> times(Drill drill, DrillScore.Times times) {
    List<Text> lines = new ArrayList<>();
    if (times.acknowledgeMicros() != null
        || drill.tasks().stream()
            .anyMatch(task -> task.standard() instanceof Standard.Acknowledge)) {
      lines.add(time(DrillMsg.TIME_ACKNOWLEDGE, times.acknowledgeMicros()));
    }
    if (times.diagnoseMicros() != null
        || !(drill.needsTerminal() || drill.isPlannedChange())
        || drill.asksForDiagnosis()) {
      lines.add(time(DrillMsg.TIME_DIAGNOSE, times.diagnoseMicros()));
    }
    if (drill.tasks().stream().anyMatch(task -> task.standard().isRecovery())) {
      lines.add(
          times.restoreMicros() == null
              ? Text.of(DrillMsg.TIME_RESTORE, Text.of(DrillMsg.TIME_INCOMPLETE))
              : time(DrillMsg.TIME_RESTORE, times.restoreMicros()));
    }
    long slow = drill.isAboutOverload() ? 0 : times.slowMicros();
    DrillMsg outage = drill.isAboutOverload() ? DrillMsg.TIME_OUTAGE : DrillMsg.TIME_UNSERVED;
    lines.add(Text.of(outage, (times.unservedMicros() - slow) / MICROS_PER_SECOND));
    if (slow > 0) {
      lines.add(Text.of(DrillMsg.TIME_SLOW, slow / MICROS_PER_SECOND));
    }
    double writesRefusedSeconds = times.writesRefusedMicros() / MICROS_PER_SECOND;
    if (writesRefusedSeconds >= 1) {
      lines.add(Text.of(DrillMsg.TIME_WRITES_REFUSED, writesRefusedSeconds));
    }
    return lines;
  }

  private static Text time(DrillMsg what, @Nullable Long micros) {
    return Text.of(
        what,
        micros == null
            ? Text.of(DrillMsg.TIME_NONE)
            : Text.of(DrillMsg.TIME_SECONDS, micros / MICROS_PER_SECOND));
  }

  /** The requirement of a task, with its figures. */
  public static Text requirement(DrillTask task) {
    double within = task.withinMs() / MS_PER_SECOND;
    return switch (task.standard()) {
      case Standard.Acknowledge _ -> Text.of(DrillMsg.STANDARD_ACKNOWLEDGE, within);
      case Standard.Diagnose _ -> Text.of(DrillMsg.STANDARD_DIAGNOSE, within);
      case Standard.Act _ -> Text.of(DrillMsg.STANDARD_ACT, within);
      case Standard.ReadValue read ->
          Text.of(DrillMsg.STANDARD_READ_VALUE, read.key(), read.value(), within);
      case Standard.QueueShort queue ->
          Text.of(DrillMsg.STANDARD_QUEUE, queue.heldMs() / MS_PER_SECOND, within);
      case Standard.Level _ -> Text.of(DrillMsg.STANDARD_LEVEL, within);
      case Standard.Mitigate mitigate ->
          Text.of(DrillMsg.STANDARD_MITIGATE, mitigate.heldMs() / MS_PER_SECOND, within);
      case Standard.Restore restore ->
          Text.of(DrillMsg.STANDARD_RESTORE, restore.heldMs() / MS_PER_SECOND, within);
      case Standard.NodesRunning running ->
          Text.of(DrillMsg.STANDARD_NODES, running.heldMs() / MS_PER_SECOND, within);
      case Standard.Margin margin ->
          Text.of(
              DrillMsg.STANDARD_MARGIN, margin.least(), margin.heldMs() / MS_PER_SECOND, within);
      case Standard.Voters _ -> Text.of(DrillMsg.STANDARD_VOTERS, within);
      case Standard.Leader leader ->
          Text.of(DrillMsg.STANDARD_LEADER, leader.nodes().stream().sorted().toList(), within);
      case Standard.LeaderNear _ -> Text.of(SiteMsg.STANDARD_LEADER_NEAR, within);
      case Standard.WorkerActive asks ->
          Text.of(asks.fenced() ? WorkerMsg.STANDARD_FENCED : WorkerMsg.STANDARD_ACTIVE, within);
      case Standard.LeaseFits asks ->
          Text.of(
              WorkerMsg.STANDARD_LEASE,
              within,
              asks.leastDeadlineMs() / MS_PER_SECOND,
              asks.mostLeaseMs() / MS_PER_SECOND);
      case Standard.KeepLedger keep -> Text.of(WorkerMsg.STANDARD_KEEP_LEDGER, keep.most());
      case Standard.KeepWorking keep ->
          Text.of(WorkerMsg.STANDARD_KEEP_WORKING, keep.mostMs() / MS_PER_SECOND);
      case Standard.Latency latency ->
          Text.of(
              DrillMsg.STANDARD_LATENCY,
              latency.mostMs(),
              latency.heldMs() / MS_PER_SECOND,
              within);
      case Standard.Answered asks ->
          Text.of(
              DrillMsg.STANDARD_ANSWERED,
              describe(asks.share()),
              asks.heldMs() / MS_PER_SECOND,
              within);
      case Standard.KeepAnswering keep ->
          Text.of(DrillMsg.STANDARD_KEEP_ANSWERING, describe(keep.share()));
      case Standard.KeepValues keep -> Text.of(DrillMsg.STANDARD_KEEP_VALUES, keep.leastPercent());
      case Standard.ValuesRight _ -> Text.of(DrillMsg.STANDARD_VALUES, within);
      case Standard.ReplicasAgree _ -> Text.of(DrillMsg.STANDARD_AGREE, within);
      case Standard.NothingBroken nothing ->
          Text.of(DrillMsg.STANDARD_NOTHING_BROKEN, nothing.heldMs() / MS_PER_SECOND, within);
      case Standard.KeyHas key -> Text.of(DrillMsg.STANDARD_KEY_HAS, key.key(), within);
      case Standard.KeyNames key ->
          Text.of(
              key.once() ? DrillMsg.STANDARD_KEY_NAMES_ONCE : DrillMsg.STANDARD_KEY_NAMES,
              key.key(),
              within);
      case Standard.Members members -> {
        Text voters =
            Text.of(DrillMsg.STANDARD_MEMBERS, members.nodes().stream().sorted().toList(), within);
        yield members.newIds() ? Text.of(DrillMsg.STANDARD_MEMBERS_NEW, voters) : voters;
      }
      case Standard.HasSpace space ->
          Text.of(DrillMsg.STANDARD_SPACE, space.heldMs() / MS_PER_SECOND, within);
      case Standard.Healthy healthy ->
          Text.of(DrillMsg.STANDARD_HEALTHY, healthy.heldMs() / MS_PER_SECOND, within);
      case Standard.Changed _ -> Text.of(DrillMsg.STANDARD_CHANGED, within);
      case Standard.LeaderLast _ -> Text.of(DrillMsg.STANDARD_LEADER_LAST);
      case Standard.BackupFirst _ -> Text.of(DrillMsg.STANDARD_BACKUP_FIRST);
      case Standard.KeepServing keep ->
          Text.of(DrillMsg.STANDARD_KEEP_SERVING, keep.mostMs() / MS_PER_SECOND);
      case Standard.KeepData _ -> Text.of(DrillMsg.STANDARD_KEEP_DATA);
    };
  }

  private static Text describe(Standard.Share share) {
    List<Text> groups = share.groups().stream().map(RequestGroup::label).toList();
    return Text.of(
        DrillMsg.SHARES,
        Text.of(DrillMsg.SHARE, share.leastPercent(), groups),
        Shares.describeAnswer(share));
  }

  /** A diagnosis with its nodes, and with the person who gave it. */
  public static Text diagnosis(Diagnosis diagnosis) {
    return LogbookEvents.withName(
        diagnosis.name(), MalfunctionKind.describe(diagnosis.malfunction(), diagnosis.nodes()));
  }

  /** The acknowledged alarm, with the person who acknowledged it. */
  static Text acknowledgement(DrillReducer.Acknowledgement acknowledged) {
    AlarmKey alarm = acknowledged.alarm();
    return LogbookEvents.withName(acknowledged.name(), alarm.kind().title(alarm.subject()));
  }

  /** A short name of a command with its nodes, and with the person who submitted it. */
  public static Text action(TraineeAction action) {
    return LogbookEvents.withName(action.name(), ScoreCalculator.name(action));
  }

  /** What holds for the versions in play; nothing unless the drill is an upgrade. */
  public static List<Text> upgradeAdvice(Drill drill, ConsoleState state) {
    return drill.plans(Change.UPGRADE) ? EngineAdapters.of(state).upgradeAdvice(state) : List.of();
  }
}
