package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.training.drill.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.TaskState.Stage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Controls the events of a drill: malfunctions, tasks, repairs by others, and the end. It runs on
 * the drill's thread. Its agenda uses the fact clock minus the holds since the drill started. Its
 * decisions are entries in the logbook, so that a recording can be scored without repeating them.
 */
final class DrillDirector {
  private static final long MICROS_PER_MS = 1_000;
  private static final long RETRY_MICROS = 20_000;

  /** How long a step waits for a leader. */
  private static final long PATIENCE_MICROS = 8_000_000;

  /** A task whose cue has not occurred this long after everything else has ended is never given. */
  static final long UNCUED_MICROS = 15_000_000;

  private final Drill drill;
  private final StepExecutor doer;
  private final CommandSubmitter script;
  private final PriorityQueue<ScheduledAction> agenda = new PriorityQueue<>();
  private final List<RunningMalfunction> running = new ArrayList<>();
  private final Set<String> given = new HashSet<>();
  private final Set<NodeId> broken = new HashSet<>();
  private long order;
  private int stepsLeft;
  private @Nullable Long quietSince;
  private boolean ended;
  private boolean isFaultMissing;

  /**
   * Creates a director with no events planned yet.
   *
   * @param script submits commands
   */
  DrillDirector(Drill drill, long seed, CommandSubmitter script) {
    this.drill = drill;
    this.script = script;
    this.doer = new StepExecutor(seed);
  }

  /** Submits a command on behalf of the drill. */
  interface CommandSubmitter {
    CommandId submit(Command command);
  }

  private record ScheduledAction(long atMicros, long order, Runnable action)
      implements Comparable<ScheduledAction> {
    @Override
    public int compareTo(ScheduledAction other) {
      int byTime = Long.compare(atMicros, other.atMicros);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  /** A malfunction that is starting. */
  private static final class RunningMalfunction {
    private final Malfunction malfunction;
    private final Set<CommandId> commands = new HashSet<>();
    private StepExecutor.@Nullable ResolvedRoles memory;
    private List<NodeId> at = List.of();
    private boolean begun;
    private boolean repaired;
    private final Set<CommandId> unanswered = new HashSet<>();
    private int stepsDone;

    /** The command that causes what the trainee must find, once it is submitted. */
    private @Nullable CommandId cause;

    RunningMalfunction(Malfunction malfunction) {
      this.malfunction = malfunction;
    }

    /** A late step may need the result of an earlier one, such as the node that it killed. */
    boolean isTurnOf(int index) {
      List<Step> steps = malfunction.steps();
      return stepsDone >= index
          && (unanswered.isEmpty()
              || index == 0
              || steps.get(index - 1).atMs() == steps.get(index).atMs());
    }
  }

  void accept(FactRecord record) {
    doer.accept(record);
    if (record.fact() instanceof Fact.CommandCompleted(CommandId id, Outcome outcome)) {
      for (RunningMalfunction each : running) {
        each.unanswered.remove(id);
        isFaultMissing |= outcome instanceof Outcome.Fail && id.equals(each.cause);
      }
    }
  }

  /** Carries out everything that is due. */
  void runDue(long nowMicros) {
    for (ScheduledAction due = agenda.peek();
        due != null && due.atMicros <= nowMicros;
        due = agenda.peek()) {
      agenda.remove(due);
      due.action.run();
    }
  }

  /** The number of remaining steps. */
  int stepsLeft() {
    return stepsLeft;
  }

  private void schedule(long atMicros, Runnable action) {
    agenda.add(new ScheduledAction(atMicros, ++order, action));
  }

  // Steps

  /** Plans the preparation. */
  void schedulePreparation(long fromMicros) {
    StepExecutor.ResolvedRoles memory = new StepExecutor.ResolvedRoles(Set.of());
    for (Step step : drill.preparation()) {
      scheduleStep(
          fromMicros + step.atMs() * MICROS_PER_MS,
          () -> doer.isReady(step.action()),
          () -> doer.commandsFor(step.action(), memory).commands().forEach(script::submit));
    }
  }

  /** The time of the agenda at a moment of the fact clock. */
  static long agendaMicros(DrillProgress course, long atMicros) {
    return course.begunMicros() + course.holds().elapsedMicros(course.begunMicros(), atMicros);
  }

  /** Plans the malfunctions. */
  void scheduleMalfunctions(List<Malfunction> drawn, long fromMicros) {
    for (Malfunction malfunction : drawn) {
      RunningMalfunction one = new RunningMalfunction(malfunction);
      running.add(one);
      for (int i = 0; i < malfunction.steps().size(); i++) {
        int index = i;
        Step step = malfunction.steps().get(i);
        scheduleStep(
            fromMicros + step.atMs() * MICROS_PER_MS,
            () -> one.isTurnOf(index) && doer.isReady(step.action()),
            () -> injectFault(one, step));
      }
    }
  }

  private void scheduleStep(long atMicros, BooleanSupplier isReady, Runnable deed) {
    stepsLeft++;
    schedule(atMicros, () -> executeStep(atMicros, atMicros + PATIENCE_MICROS, isReady, deed));
  }

  /**
   * Carries out a step. If it must wait for a leader or an earlier command, it is tried again soon.
   */
  private void executeStep(long nowMicros, long deadline, BooleanSupplier isReady, Runnable deed) {
    if (!isReady.getAsBoolean() && nowMicros < deadline) {
      long again = nowMicros + RETRY_MICROS;
      schedule(again, () -> executeStep(again, deadline, isReady, deed));
      return;
    }
    stepsLeft--;
    deed.run();
  }

  private void injectFault(RunningMalfunction one, Step step) {
    one.stepsDone++;
    if (one.repaired) {
      return;
    }
    StepExecutor.ResolvedRoles memory = one.memory;
    if (memory == null) {
      memory = new StepExecutor.ResolvedRoles(broken);
      one.memory = memory;
    }
    StepExecutor.ResolvedStep ordered = doer.commandsFor(step.action(), memory);
    if (ordered.commands().isEmpty()) {
      isFaultMissing |= !one.begun && one.stepsDone == one.malfunction.steps().size();
      return;
    }
    if (!one.begun) {
      one.begun = true;
      one.at = ordered.at();
      broken.addAll(one.at);
      script.submit(new LogbookCommand.BeginMalfunction(one.malfunction.kind().word(), one.at));
    }
    for (Command command : ordered.commands()) {
      CommandId id = script.submit(command);
      one.commands.add(id);
      one.unanswered.add(id);
      if (one.cause == null && step.expect() == Step.Expectation.OK && causes(command, one)) {
        one.cause = id;
      }
    }
  }

  private static boolean causes(Command command, RunningMalfunction one) {
    MalfunctionKind meant = one.malfunction.kind();
    return MalfunctionKind.of(command, null)
        .map(kind -> kind.family() == meant.family() || meant == MalfunctionKind.SLOW_CLIENT)
        .orElse(meant == MalfunctionKind.BAD_WRITE);
  }

  // Tasks, repairs and the end

  /**
   * Gives the tasks that are due, repairs correctly diagnosed malfunctions, and ends the drill.
   *
   * @param fold the current state, including alarms
   */
  void advance(DrillReducer fold, long nowMicros) {
    DrillProgress course = fold.course();
    if (course == null || ended) {
      return;
    }
    for (TaskState task : course.tasks()) {
      if (task.stage() == Stage.WAITING
          && !given.contains(task.task().id())
          && isDue(task.task().cue().when(), course, fold, nowMicros)) {
        given.add(task.task().id());
        script.submit(new LogbookCommand.GiveCue(task.task().id()));
      }
    }
    course.malfunctions().forEach(each -> repair(each, course));
    DrillEnd end = endReason(course, nowMicros);
    if (end != null) {
      ended = true;
      script.submit(new LogbookCommand.EndDrill(end));
    }
  }

  private static boolean isDue(Cue.When when, DrillProgress course, DrillReducer fold, long now) {
    Long broke =
        course.malfunctions().isEmpty() ? null : course.malfunctions().getFirst().atMicros();
    return switch (when) {
      case Cue.At(long ms) ->
          course.holds().elapsedMicros(course.begunMicros(), now) >= ms * MICROS_PER_MS;
      case Cue.Broken(long ms) ->
          broke != null && course.holds().elapsedMicros(broke, now) >= ms * MICROS_PER_MS;
      case Cue.After after ->
          course.tasks().stream()
              .anyMatch(task -> task.task().id().equals(after.task()) && task.stage().isOver());
      case Cue.Raised raised -> broke != null && isRaised(raised.alarms(), fold, broke);
    };
  }

  private static boolean isRaised(Set<AlarmKind> alarms, DrillReducer fold, long since) {
    return fold.traineeState().alarms().history().stream()
        .filter(each -> each.reason() == AlarmTransition.Reason.RAISED)
        .anyMatch(each -> each.atMicros() >= since && alarms.contains(each.alarm().kind()));
  }

  private void repair(StartedMalfunction begun, DrillProgress course) {
    Long diagnosed = begun.diagnosedMicros();
    if (diagnosed == null) {
      return;
    }
    for (RunningMalfunction one : running) {
      long after = one.malfunction.repairedAfterMs();
      if (after > 0
          && one.begun
          && !one.repaired
          && begun.kind() == one.malfunction.kind()
          && begun.nodes().equals(one.at)) {
        one.repaired = true;
        schedule(
            agendaMicros(course, diagnosed) + after * MICROS_PER_MS,
            () ->
                doer.faultsOf(one.commands)
                    .forEach(fault -> script.submit(new NemesisCommand.RevertFault(fault))));
      }
    }
  }

  private @Nullable DrillEnd endReason(DrillProgress course, long now) {
    if (isFaultMissing) {
      return DrillEnd.NO_FAULT;
    }
    if (course.riskMicros() != null && drill.limits().abortWhenDataAtRisk()) {
      return DrillEnd.DATA_AT_RISK;
    }
    if (now >= course.deadlineMicros()) {
      return DrillEnd.TIME_OVER;
    }
    if (!isDone(course, now)) {
      return null;
    }
    boolean wasAnythingAsked =
        course.tasks().stream()
            .anyMatch(
                task ->
                    task.task().standard() instanceof Standard.Timed
                        && task.stage() != Stage.WAITING);
    return wasAnythingAsked ? DrillEnd.DONE : DrillEnd.NO_FAULT;
  }

  private boolean isDone(DrillProgress course, long now) {
    List<TaskState> asked =
        course.tasks().stream()
            .filter(task -> task.task().standard() instanceof Standard.Timed)
            .toList();
    boolean quiet =
        stepsLeft == 0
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
    boolean allOver = asked.stream().allMatch(task -> task.stage().isOver());
    return allOver || course.holds().elapsedMicros(since, now) >= UNCUED_MICROS;
  }
}
