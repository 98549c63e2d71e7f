package io.lifeboat.console.application.training.drill.score;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.FinalScore;
import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.Ruling;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.trainee.Attendance;
import io.lifeboat.console.application.training.drill.trainee.TraineeFilter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the state of a drill from the facts alone, so the run, its recording and a report have
 * the same score. Pure and immutable. Without a drill it only keeps the state of the cluster.
 *
 * <p>It keeps two states: one from all facts, which decides the score, and one from the facts that
 * the trainee sees ({@link TraineeFilter}), with the alarms that the trainee can know. Without
 * facts, time only changes alarms, and both states handle that.
 */
public final class DrillReducer {
  private static final DrillReducer BLANK =
      new DrillReducer(
          ConsoleReducer.initial(),
          TraineeFilter.START,
          ConsoleReducer.ofTrainee(),
          Holds.NONE,
          Attendance.NONE,
          null);

  private final ConsoleReducer actualReducer;
  private final TraineeFilter filter;
  private final ConsoleReducer visibleReducer;
  private final Holds holds;
  private final Attendance attendance;
  private final @Nullable DrillProgress progress;

  private DrillReducer(
      ConsoleReducer actualReducer,
      TraineeFilter filter,
      ConsoleReducer visibleReducer,
      Holds holds,
      Attendance attendance,
      @Nullable DrillProgress progress) {
    this.actualReducer = actualReducer;
    this.filter = filter;
    this.visibleReducer = visibleReducer;
    this.holds = holds;
    this.attendance = attendance;
    this.progress = progress;
  }

  /** The state before the first fact. */
  public static DrillReducer initial() {
    return BLANK;
  }

  /**
   * The progress of a drill since it started.
   *
   * @param tasks the tasks in the order of the drill
   * @param complaint null unless the customers of a mixed case have had their time
   * @param causedOutage null while the trainee has caused none
   * @param missing how many facts are missing
   * @param references null until the end, and if the case could not be played again
   * @param finalScore null until it is in the logbook
   */
  public record DrillProgress(
      Drill drill,
      long seed,
      Ruling ruling,
      DrillTime time,
      List<TaskState> tasks,
      List<StartedMalfunction> malfunctions,
      Evidence evidence,
      @Nullable Complaint complaint,
      TraineeResponse response,
      DataSafety data,
      ClusterLeft left,
      ChangeProgress change,
      @Nullable CausedOutage causedOutage,
      Outages outages,
      HarmTracker harm,
      long missing,
      @Nullable DrillEnd end,
      @Nullable ReferencePlays references,
      @Nullable FinalScore finalScore,
      Attendance attendance) {
    public DrillProgress {
      tasks = List.copyOf(tasks);
      malfunctions = List.copyOf(malfunctions);
    }

    /** After the end, only the reference plays and the final score count. */
    DrillProgress afterEnd(FactRecord record) {
      if (finalScore != null
          || !(record.fact() instanceof Fact.CommandRequested request)
          || request.actor() != Actor.SCRIPT) {
        return this;
      }
      return switch (request.command()) {
        case ReferencePlays plays when references == null -> with(missing, plays, null);
        case FinalScore score -> with(missing, references, score);
        default -> this;
      };
    }

    private DrillProgress with(
        long missingFacts, @Nullable ReferencePlays plays, @Nullable FinalScore score) {
      return new DrillProgress(
          drill,
          seed,
          ruling,
          time,
          tasks,
          malfunctions,
          evidence,
          complaint,
          response,
          data,
          left,
          change,
          causedOutage,
          outages,
          harm,
          missingFacts,
          end,
          plays,
          score,
          attendance);
    }

    /** How long the service has been unavailable so far. */
    public long unservedMicros(long nowMicros) {
      return outages.endedMicros() + currentOutageMicros(nowMicros);
    }

    /** The part of that time which costs no points. */
    long excusedMicros(long nowMicros) {
      return outages.excusedMicros(currentOutageMicros(nowMicros));
    }

    public long longestOutageMicros() {
      return Math.max(outages.longestMicros(), currentOutageMicros(time.nowMicros()));
    }

    long currentOutageMicros(long nowMicros) {
      Long since = outages.sinceMicros();
      return since == null ? 0 : time.runningMicros(since, nowMicros);
    }

    /**
     * Whether the trainee must undo what the malfunctions did. A drill without a checklist of its
     * own may end before another team's repair, which is not the trainee's omission.
     */
    boolean asksForRecovery() {
      if (drill.isPlannedChange()) {
        return end != DrillEnd.POSTPONED;
      }
      return drill.goals() != null
          || (left.goals() != null
              && drill.selectMalfunctions(seed).stream()
                  .allMatch(each -> each.repairedAfterMs() == 0));
    }

    /** A postponed change leaves its weakness to others. */
    boolean asksForRepair() {
      return drill.asksForRepair() && end != DrillEnd.POSTPONED;
    }

    /** A drill whose cure stops all members sets no penalty for that. */
    boolean protectsQuorum() {
      return drill.penalties().quorumEndangered() > 0 || !needsCure();
    }

    /** What a drill with goals allows for its cure, it does not allow before or after it. */
    boolean needsCure() {
      List<TaskState> recovery =
          tasks.stream().filter(task -> task.task().standard().isRecovery()).toList();
      boolean isCured = !recovery.isEmpty() && recovery.stream().allMatch(TaskState::isCompleted);
      boolean needsAnotherRestore = DataCheck.findSetBack(left.state()).isPresent();
      return drill.goals() == null
          || (!malfunctions.isEmpty() && (!isCured || needsAnotherRestore));
    }

    /** Whether a fault of the drill never appeared, so that there is no score. */
    public boolean isVoid() {
      return end == DrillEnd.NO_FAULT;
    }
  }

  /** The trainee acknowledged a raised alarm. */
  public record Acknowledgement(
      io.lifeboat.console.application.state.alarm.AlarmKey alarm,
      long raisedMicros,
      long atMicros,
      @Nullable String name) {}

  /** The state from all facts. */
  public ConsoleState actualState() {
    return actualReducer.state();
  }

  /** The state that the trainee sees. */
  public ConsoleState traineeState() {
    return visibleReducer.state();
  }

  public boolean isTraineeFault(String id) {
    return filter.ownFaults().contains(id);
  }

  /** Whether the instructor has stopped the clock. A hold can start before the drill. */
  public boolean isHeld() {
    return holds.isHeld();
  }

  /** The drill, or null before its start. */
  public @Nullable DrillProgress progress() {
    return progress;
  }

  /** The state after another fact. Facts after the end of a drill do not change it. */
  public DrillReducer next(FactRecord record) {
    ConsoleReducer nextTruth = actualReducer.next(record);
    TraineeFilter.Step step = filter.next(record);
    ConsoleReducer due = visibleReducer.next(record.atMicros());
    FactRecord visible = step.seen();
    ConsoleReducer nextSeen = visible == null ? due : due.next(visible);
    Holds nextHolds = holds.next(record);
    Attendance nextAttendance = attendance.next(record, progress != null);
    Transition transition =
        new Transition(
            record,
            actualReducer.state(),
            nextTruth.state(),
            due.state(),
            nextHolds,
            nextAttendance);
    return new DrillReducer(
        nextTruth,
        step.filter(),
        nextSeen,
        nextHolds,
        nextAttendance,
        DrillProgressReducer.next(progress, transition));
  }

  /** Like {@link #next} for a drill that has ended, but the cluster stays as it was left. */
  public DrillReducer afterEnd(FactRecord record) {
    DrillProgress ended = Objects.requireNonNull(progress).afterEnd(record);
    return new DrillReducer(actualReducer, filter, visibleReducer, holds, attendance, ended);
  }

  /** The ended drill with its reference plays, without waiting for their fact. */
  public DrillReducer withReferences(ReferencePlays plays) {
    DrillProgress ended = Objects.requireNonNull(progress);
    return new DrillReducer(
        actualReducer,
        filter,
        visibleReducer,
        holds,
        attendance,
        ended.with(ended.missing(), plays, null));
  }

  /**
   * The state after a gap of this many facts. The score may then be wrong, and is flagged
   * accordingly.
   */
  public DrillReducer afterGap(long count) {
    DrillProgress so = progress;
    return new DrillReducer(
        actualReducer.afterGap(count),
        filter,
        visibleReducer.afterGap(count),
        holds,
        attendance,
        so == null || so.end() != null ? so : so.with(so.missing() + count, null, null));
  }

  /**
   * The state after some time without a fact. Only alarms change, not the score.
   *
   * @param nowMicros on the fact clock
   */
  public DrillReducer advanceTo(long nowMicros) {
    return new DrillReducer(
        actualReducer.next(nowMicros),
        filter,
        visibleReducer.next(nowMicros),
        holds,
        attendance,
        progress);
  }

  /**
   * One fact with the states before and after it.
   *
   * @param traineeBefore the trainee's state just before it, including alarms that were due
   */
  record Transition(
      FactRecord record,
      ConsoleState before,
      ConsoleState after,
      ConsoleState traineeBefore,
      Holds holds,
      Attendance attendance) {

    long at() {
      return record.atMicros();
    }

    boolean losesQuorum() {
      return before.service().margin() >= 0 && after.service().margin() < 0;
    }

    /** The console does not see the commands of an external engine's own tools. */
    boolean changesMembersFromOutside() {
      return after.run().engine().isExternal()
          && !before.members().voters().equals(after.members().voters())
          && before.cluster().members().change() == null;
    }
  }
}
