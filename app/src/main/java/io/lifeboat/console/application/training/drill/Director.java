package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.training.drill.DrillReducer.Course;
import io.lifeboat.console.application.training.drill.TaskState.Stage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Controls the events of a drill: malfunctions, tasks, repairs by others, and the end. It uses the
 * fact clock and runs on the drill's thread. Its decisions are entries in the logbook, so that a
 * recording can be scored without repeating them.
 */
final class Director {
  private static final long MICROS_PER_MS = 1_000;
  private static final long RETRY_MICROS = 20_000;

  /** How long a step waits for a leader. */
  private static final long PATIENCE_MICROS = 8_000_000;

  /** A task whose cue has not occurred this long after everything else has ended is never given. */
  static final long UNCUED_MICROS = 15_000_000;

  private final Drill drill;
  private final StepExecutor doer;
  private final Script script;
  private final PriorityQueue<Due> agenda = new PriorityQueue<>();
  private final List<Running> running = new ArrayList<>();
  private final Set<String> given = new HashSet<>();
  private final Set<NodeId> broken = new HashSet<>();
  private long order;
  private int stepsLeft;
  private @Nullable Long quietSince;
  private boolean ended;

  /**
   * Creates a director with no events planned yet.
   *
   * @param script submits commands
   */
  Director(Drill drill, long seed, Script script) {
    this.drill = drill;
    this.script = script;
    this.doer = new StepExecutor(seed);
  }

  /** Submits a command on behalf of the drill. */
  interface Script {
    CommandId give(Command command);
  }

  private record Due(long atMicros, long order, Runnable action) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(atMicros, other.atMicros);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  /** A malfunction that is starting. */
  private static final class Running {
    private final Malfunction malfunction;
    private final Set<CommandId> commands = new HashSet<>();
    private StepExecutor.@Nullable Memory memory;
    private List<NodeId> at = List.of();
    private boolean begun;
    private boolean repaired;

    Running(Malfunction malfunction) {
      this.malfunction = malfunction;
    }
  }

  void accept(FactRecord record) {
    doer.accept(record);
  }

  /** Carries out everything that is due. */
  void run(long nowMicros) {
    for (Due due = agenda.peek(); due != null && due.atMicros <= nowMicros; due = agenda.peek()) {
      agenda.remove(due);
      due.action.run();
    }
  }

  /** The number of remaining steps. */
  int stepsLeft() {
    return stepsLeft;
  }

  private void plan(long atMicros, Runnable action) {
    agenda.add(new Due(atMicros, ++order, action));
  }

  // Steps

  /** Plans the preparation. */
  void prepare(long fromMicros) {
    StepExecutor.Memory memory = new StepExecutor.Memory(Set.of());
    for (Step step : drill.preparation()) {
      planStep(
          fromMicros + step.atMs() * MICROS_PER_MS,
          step,
          () -> doer.order(step.action(), memory).commands().forEach(script::give));
    }
  }

  /** Plans the malfunctions. */
  void begin(List<Malfunction> drawn, long fromMicros) {
    for (Malfunction malfunction : drawn) {
      Running one = new Running(malfunction);
      running.add(one);
      for (Step step : malfunction.steps()) {
        planStep(fromMicros + step.atMs() * MICROS_PER_MS, step, () -> breakIt(one, step));
      }
    }
  }

  private void planStep(long atMicros, Step step, Runnable deed) {
    stepsLeft++;
    plan(atMicros, () -> doStep(atMicros, atMicros + PATIENCE_MICROS, step, deed));
  }

  /**
   * Carries out a step. If it must wait for a leader or an earlier command, it is tried again soon.
   */
  private void doStep(long nowMicros, long deadline, Step step, Runnable deed) {
    if (!doer.isReady(step.action()) && nowMicros < deadline) {
      long again = nowMicros + RETRY_MICROS;
      plan(again, () -> doStep(again, deadline, step, deed));
      return;
    }
    stepsLeft--;
    deed.run();
  }

  private void breakIt(Running one, Step step) {
    if (one.repaired) {
      return;
    }
    StepExecutor.Memory memory = one.memory;
    if (memory == null) {
      memory = new StepExecutor.Memory(broken);
      one.memory = memory;
    }
    StepExecutor.Order ordered = doer.order(step.action(), memory);
    if (ordered.commands().isEmpty()) {
      return;
    }
    if (!one.begun) {
      one.begun = true;
      one.at = ordered.at();
      broken.addAll(one.at);
      script.give(new LogbookCommand.BeginMalfunction(one.malfunction.kind().word(), one.at));
    }
    ordered.commands().forEach(command -> one.commands.add(script.give(command)));
  }

  // Tasks, repairs and the end

  /**
   * Gives the tasks that are due, repairs correctly diagnosed malfunctions, and ends the drill.
   *
   * @param fold the current state, including alarms
   */
  void advance(DrillReducer fold, long nowMicros) {
    Course course = fold.course();
    if (course == null || ended) {
      return;
    }
    for (TaskState task : course.tasks()) {
      if (task.stage() == Stage.WAITING
          && !given.contains(task.task().id())
          && isDue(task.task().cue().when(), course, fold, nowMicros)) {
        given.add(task.task().id());
        script.give(new LogbookCommand.GiveCue(task.task().id()));
      }
    }
    course.malfunctions().forEach(each -> repair(each));
    DrillEnd end = end(course, nowMicros);
    if (end != null) {
      ended = true;
      script.give(new LogbookCommand.EndDrill(end));
    }
  }

  private static boolean isDue(Cue.When when, Course course, DrillReducer fold, long now) {
    Long broke =
        course.malfunctions().isEmpty() ? null : course.malfunctions().getFirst().atMicros();
    return switch (when) {
      case Cue.At(long ms) -> now >= course.begunMicros() + ms * MICROS_PER_MS;
      case Cue.Broken(long ms) -> broke != null && now >= broke + ms * MICROS_PER_MS;
      case Cue.After after ->
          course.tasks().stream()
              .anyMatch(task -> task.task().id().equals(after.task()) && task.stage().isOver());
      case Cue.Raised raised -> broke != null && isRaised(raised.alarms(), fold, broke);
    };
  }

  private static boolean isRaised(Set<AlarmKind> alarms, DrillReducer fold, long since) {
    return fold.seen().alarms().history().stream()
        .filter(each -> each.reason() == AlarmTransition.Reason.RAISED)
        .anyMatch(each -> each.atMicros() >= since && alarms.contains(each.alarm().kind()));
  }

  private void repair(BegunMalfunction begun) {
    Long diagnosed = begun.diagnosedMicros();
    if (diagnosed == null) {
      return;
    }
    for (Running one : running) {
      long after = one.malfunction.repairedAfterMs();
      if (after > 0 && one.begun && !one.repaired && begun.is(one.malfunction.kind(), one.at)) {
        one.repaired = true;
        plan(
            diagnosed + after * MICROS_PER_MS,
            () ->
                doer.faultsOf(one.commands)
                    .forEach(fault -> script.give(new NemesisCommand.RevertFault(fault))));
      }
    }
  }

  private @Nullable DrillEnd end(Course course, long now) {
    if (course.riskMicros() != null && drill.limits().abortWhenDataAtRisk()) {
      return DrillEnd.DATA_AT_RISK;
    }
    if (now >= course.deadlineMicros()) {
      return DrillEnd.TIME_OVER;
    }
    return isDone(course, now) ? DrillEnd.DONE : null;
  }

  private boolean isDone(Course course, long now) {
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
    return allOver || now - since >= UNCUED_MICROS;
  }
}
