package io.lifeboat.console.application.training.drill.play;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.cluster.scenario.StepRunner;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.training.drill.file.Cue;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.file.Standard;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.InvisibleFaults;
import io.lifeboat.console.application.training.drill.score.OtherTeam;
import io.lifeboat.console.application.training.drill.score.ScoreCalculator;
import io.lifeboat.console.application.training.drill.score.StartedMalfunction;
import io.lifeboat.console.application.training.drill.score.TaskState;
import io.lifeboat.console.application.training.drill.score.TaskState.Stage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Controls the events of a drill: malfunctions, tasks, repairs by others, and the end. It runs on
 * the drill's thread. Its agenda uses the fact clock minus the holds since the drill started. Its
 * decisions are entries in the logbook, so that a recording can be scored without repeating them.
 */
final class DrillDirector {
  private static final long MICROS_PER_MS = 1_000;

  /** How long a step waits for a leader. */
  private static final long MAX_WAIT_MS = 8_000;

  /** How long a step without a time waits for the commands before it. */
  private static final long MAX_FOLLOW_MS = 60_000;

  /** A task whose cue has not occurred this long after everything else has ended is never given. */
  static final long UNCUED_MICROS = 15_000_000;

  private final Drill drill;
  private final StepExecutor executor;
  private final CommandSubmitter submitter;
  private final List<StepRunner> agendas = new ArrayList<>();
  private final List<RunningMalfunction> malfunctions = new ArrayList<>();
  private final Set<String> given = new HashSet<>();
  private final Set<NodeId> broken = new HashSet<>();
  private final Set<CommandId> preparing = new HashSet<>();

  private long nextHandoverMicros;
  private @Nullable Long quietSince;
  private boolean ended;
  private boolean isFaultMissing;
  private boolean areTasksOver;

  /**
   * Creates a director with no events planned yet.
   *
   * @param submitter submits commands
   */
  DrillDirector(Drill drill, long seed, CommandSubmitter submitter) {
    this.drill = drill;
    this.submitter = submitter;
    this.executor = new StepExecutor(seed);
  }

  /** Submits a command on behalf of the drill. */
  interface CommandSubmitter {
    CommandId submit(Command command);
  }

  /** A malfunction that is starting. */
  private static final class RunningMalfunction {
    private final Malfunction malfunction;
    private final Set<CommandId> commands = new HashSet<>();
    private StepExecutor.@Nullable ResolvedRoles roles;
    private List<NodeId> at = List.of();
    private boolean begun;

    /** When the other team repairs it, on the agenda's clock; null until it is called. */
    private @Nullable Long revertMicros;

    private boolean repaired;
    private boolean isReverted;
    private final Set<CommandId> unanswered = new HashSet<>();
    private int stepsDone;

    /** The command that causes what the trainee must find, once it is submitted. */
    private @Nullable CommandId cause;

    RunningMalfunction(Malfunction malfunction) {
      this.malfunction = malfunction;
    }

    boolean isCausePending() {
      return cause != null && unanswered.contains(cause);
    }

    /** A late step may need the result of an earlier one, such as the node that it killed. */
    boolean isTurnOf(int index) {
      List<Step> steps = malfunction.steps();
      return unanswered.isEmpty()
          || index == 0
          || (steps.get(index - 1).atMs() == steps.get(index).atMs()
              && !steps.get(index).followsPrevious());
    }
  }

  void accept(FactRecord record) {
    executor.accept(record);
    if (record.fact() instanceof Fact.CommandCompleted(CommandId id, Outcome outcome)) {
      preparing.remove(id);
      for (RunningMalfunction each : malfunctions) {
        each.unanswered.remove(id);
        isFaultMissing |= outcome instanceof Outcome.Fail && id.equals(each.cause);
      }
    }
  }

  /** Carries out everything that is due. */
  void runDue(long nowMicros) {
    agendas.forEach(agenda -> agenda.advance(TimeUnit.MICROSECONDS.toNanos(nowMicros)));
    for (RunningMalfunction each : malfunctions) {
      if (each.revertMicros != null && each.revertMicros <= nowMicros) {
        revert(each);
      }
    }
  }

  boolean awaitsChecklist() {
    return areTasksOver && !ended;
  }

  /** The number of remaining steps. */
  int stepsLeft() {
    return agendas.stream().mapToInt(StepRunner::remaining).sum();
  }

  /** Whether every malfunction has done all that it will do. */
  boolean hasInjectedAll() {
    return malfunctions.stream()
        .allMatch(each ->
            each.repaired
                || (each.stepsDone == each.malfunction.steps().size()
                    && each.unanswered.isEmpty()));
  }

  // Steps

  /** Plans the preparation. */
  void schedulePreparation(long fromMicros) {
    StepExecutor.ResolvedRoles roles = new StepExecutor.ResolvedRoles(Set.of());
    List<Step> steps = drill.preparation();
    plan(
        steps,
        fromMicros,
        index -> !steps.get(index).followsPrevious() || preparing.isEmpty(),
        step ->
            executor
                .commandsFor(step.action(), roles)
                .commands()
                .forEach(command -> preparing.add(submitter.submit(command))));
  }

  /** The time of the agenda at a moment of the fact clock. */
  static long agendaMicros(DrillProgress progress, long atMicros) {
    return progress.time().begunMicros()
        + progress.time().holds().elapsedMicros(progress.time().begunMicros(), atMicros);
  }

  /** Plans the malfunctions. */
  void scheduleMalfunctions(List<Malfunction> drawn, long fromMicros) {
    for (Malfunction malfunction : drawn) {
      RunningMalfunction running = new RunningMalfunction(malfunction);
      malfunctions.add(running);
      plan(malfunction.steps(), fromMicros, running::isTurnOf, step -> injectFault(running, step));
    }
  }

  /** Plans one list of steps. A step waits for a leader or an earlier command, but not for long. */
  private void plan(
      List<Step> steps, long fromMicros, IntPredicate isTurnOf, Consumer<Step> action) {
    IntPredicate follows = index -> index > 0 && steps.get(index).followsPrevious();
    StepRunner.Script script =
        new StepRunner.Script() {
          @Override
          public OptionalLong dueSince(int index, long nowNanos) {
            long atMicros = fromMicros + steps.get(index).atMs() * MICROS_PER_MS;
            return StepRunner.dueAt(
                follows.test(index) ? nowNanos : TimeUnit.MICROSECONDS.toNanos(atMicros), nowNanos);
          }

          @Override
          public boolean isReady(int index, long waitedMs) {
            return (isTurnOf.test(index) && executor.isReady(steps.get(index).action()))
                || waitedMs >= (follows.test(index) ? MAX_FOLLOW_MS : MAX_WAIT_MS);
          }

          @Override
          public void perform(int index) {
            action.accept(steps.get(index));
          }
        };
    agendas.add(new StepRunner(steps.size(), script));
  }

  private void injectFault(RunningMalfunction running, Step step) {
    running.stepsDone++;
    if (running.repaired) {
      return;
    }
    StepExecutor.ResolvedRoles roles = running.roles;
    if (roles == null) {
      roles = new StepExecutor.ResolvedRoles(broken);
      running.roles = roles;
    }
    StepExecutor.ResolvedStep resolved = executor.commandsFor(step.action(), roles);
    if (resolved.commands().isEmpty()) {
      isFaultMissing |= !running.begun && running.stepsDone == running.malfunction.steps().size();
      return;
    }
    if (!running.begun) {
      running.begun = true;
      running.at = resolved.at();
      broken.addAll(running.at);
      submitter.submit(
          new LogbookCommand.BeginMalfunction(running.malfunction.kind().word(), running.at));
    }
    for (Command command : resolved.commands()) {
      CommandId id = submitter.submit(command);
      running.commands.add(id);
      running.unanswered.add(id);
      if (running.cause == null
          && step.expect() == Step.Expectation.OK
          && running.malfunction.isCausedBy(command)) {
        running.cause = id;
      }
    }
  }

  // Tasks, repairs and the end

  /**
   * Gives the tasks that are due, repairs correctly diagnosed malfunctions, and ends the drill.
   *
   * @param reducer the current state, including alarms
   * @param isUpToDate false while facts are waiting, which may reopen the checklist before the end
   */
  void advance(DrillReducer reducer, long nowMicros, boolean isUpToDate) {
    DrillProgress progress = reducer.progress();
    if (progress == null || ended) {
      return;
    }
    for (TaskState task : progress.tasks()) {
      if (task.stage() == Stage.WAITING
          && !given.contains(task.task().id())
          && !isPageTooLate(task, progress)
          && isDue(task.task().cue().when(), progress, reducer, nowMicros)) {
        given.add(task.task().id());
        submitter.submit(new LogbookCommand.GiveCue(task.task().id()));
      }
    }
    progress.malfunctions().forEach(each -> repair(each, progress));
    keepFaultVisible(progress, nowMicros);
    DrillEnd end = endReason(progress, nowMicros);
    if (end != null && (isUpToDate || end != DrillEnd.DONE)) {
      ended = true;
      submitter.submit(new LogbookCommand.EndDrill(end));
    }
  }

  /** Replacing a member raises an alert too, and its trainee is already at work. */
  private boolean isPageTooLate(TaskState task, DrillProgress progress) {
    return drill.isOnCall()
        && drill.needsTerminal()
        && task.task().standard() instanceof Standard.Acknowledge
        && progress.response().diagnoses().stream().anyMatch(Diagnosis::right);
  }

  private void keepFaultVisible(DrillProgress progress, long now) {
    if (now >= nextHandoverMicros && malfunctions.stream().allMatch(each -> each.begun)) {
      nextHandoverMicros = now + InvisibleFaults.SETTLED_MICROS;
      InvisibleFaults.leaderNeeded(progress)
          .map(OperatorCommand.TransferLeadership::new)
          .ifPresent(submitter::submit);
    }
  }

  private boolean isDue(Cue.When when, DrillProgress progress, DrillReducer reducer, long now) {
    Long broke =
        progress.malfunctions().isEmpty() ? null : progress.malfunctions().getFirst().atMicros();
    return switch (when) {
      case Cue.At(long ms) ->
          progress.time().holds().elapsedMicros(progress.time().begunMicros(), now)
                  >= ms * MICROS_PER_MS
              // A check before the first step must find the weakness.
              && (!drill.isPlannedChange() || ms == 0 || hasInjectedAll());
      case Cue.Broken(long ms) ->
          broke != null
              && progress.time().holds().elapsedMicros(broke, now) >= ms * MICROS_PER_MS
              && malfunctions.stream().noneMatch(RunningMalfunction::isCausePending);
      case Cue.After after ->
          progress.tasks().stream()
              .noneMatch(task -> task.task().id().equals(after.task()) && !task.stage().isOver());
      case Cue.Raised raised -> broke != null && isRaised(raised.alarms(), reducer, broke);
    };
  }

  private static boolean isRaised(Set<AlarmKind> alarms, DrillReducer reducer, long since) {
    return reducer.traineeState().alarms().history().stream()
        .filter(each -> each.reason() == AlarmTransition.Reason.RAISED)
        .anyMatch(each -> each.atMicros() >= since && alarms.contains(each.alarm().kind()));
  }

  private void repair(StartedMalfunction started, DrillProgress progress) {
    Long diagnosed = started.settledMicros();
    if (diagnosed == null) {
      return;
    }
    for (RunningMalfunction running : malfunctions) {
      long after = running.malfunction.repairedAfterMs();
      if (after == 0
          || !running.begun
          || started.kind() != running.malfunction.kind()
          || !started.nodes().equals(running.at)) {
        continue;
      }
      if (OtherTeam.isReplaced(started, progress)) {
        revert(running);
      } else if (running.revertMicros == null) {
        running.revertMicros = agendaMicros(progress, diagnosed) + after * MICROS_PER_MS;
        // A job goes on writing until its team has stopped it.
        running.repaired |= started.kind() != MalfunctionKind.BAD_WRITE;
      }
    }
  }

  private void revert(RunningMalfunction running) {
    if (!running.isReverted) {
      running.isReverted = true;
      running.repaired = true;
      executor
          .faultsOf(running.commands)
          .forEach(fault -> submitter.submit(new NemesisCommand.RevertFault(fault)));
    }
  }

  private @Nullable DrillEnd endReason(DrillProgress progress, long now) {
    if (isFaultMissing) {
      return DrillEnd.NO_FAULT;
    }
    if (progress.data().riskMicros() != null && drill.limits().abortWhenDataAtRisk()) {
      return DrillEnd.DATA_AT_RISK;
    }
    if (now >= progress.time().deadlineMicros()) {
      return DrillEnd.TIME_OVER;
    }
    areTasksOver = isDone(progress, now);
    if (!areTasksOver) {
      return null;
    }
    boolean wasAnythingAsked =
        progress.tasks().stream()
            .anyMatch(task ->
                task.task().standard() instanceof Standard.Timed && task.stage() != Stage.WAITING);
    if (!wasAnythingAsked || (drill.waitsForProgram() && malfunctions.isEmpty())) {
      return DrillEnd.NO_FAULT;
    }
    return ScoreCalculator.awaitsChecklist(progress) ? null : DrillEnd.DONE;
  }

  private static boolean isOnlyAlarmMissing(List<TaskState> asked) {
    return asked.stream().anyMatch(task -> task.stage().isOver())
        && asked.stream()
            .allMatch(
                task -> task.stage().isOver() || task.task().cue().when() instanceof Cue.Raised);
  }

  private boolean isDone(DrillProgress progress, long now) {
    List<TaskState> asked =
        progress.tasks().stream()
            .filter(task -> task.task().standard() instanceof Standard.Timed)
            .toList();
    boolean allOver = asked.stream().allMatch(task -> task.stage().isOver());
    // On a busy machine, a fault such as a full quota takes longer than the wait for its cue.
    boolean injecting = malfunctions.stream().anyMatch(each -> !each.unanswered.isEmpty());
    // A task that has just been given is still waiting in the facts, and a time comes for certain.
    boolean isCueUnderWay =
        asked.stream()
            .filter(task -> task.stage() == Stage.WAITING)
            .anyMatch(task ->
                given.contains(task.task().id())
                    || (task.task().cue().when() instanceof Cue.Broken
                        && !progress.malfunctions().isEmpty()));
    boolean quiet =
        stepsLeft() == 0
            && !isCueUnderWay
            && (allOver || !injecting)
            && !asked.isEmpty()
            && asked.stream()
                .allMatch(task -> task.stage() == Stage.WAITING || task.stage().isOver());
    if (!quiet) {
      quietSince = null;
      return false;
    }
    Long since = quietSince;
    if (since == null) {
      since = now;
      quietSince = since;
    }
    // On call, every case has the task to acknowledge, also those that raise no alarm.
    return allOver
        || (drill.isOnCall() && isOnlyAlarmMissing(asked))
        || progress.time().holds().elapsedMicros(since, now) >= UNCUED_MICROS;
  }
}
