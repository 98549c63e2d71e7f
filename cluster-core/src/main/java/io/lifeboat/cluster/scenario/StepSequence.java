package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the steps of a scenario in their order, on the scenario's clock. That clock stands
 * still while a step waits for an event or a recovery. It runs on the thread that calls {@link
 * #run}.
 */
final class StepSequence {
  private static final long FOLLOW_LIMIT_MS = 120_000;

  private final Scenario scenario;
  private final RunLimits limits;
  private final RunState state;
  private final Function<Phrase, String> wording;
  private final boolean untilBroken;
  private final @Nullable RunListener listener;
  private final StepScheduler scheduler = new StepScheduler();
  private final List<StepRun> steps = new ArrayList<>();
  private final StepCommandSubmitter commands;
  private final StepRunner runner;

  private long beganNanos;

  /** How long the scenario's clock stood still, for steps that waited for events or recoveries. */
  private long pausedNanos;

  private boolean paused;

  /** Events count if they follow the fact with this number. */
  private long eventsAfter;

  private @Nullable EventWait awaited;
  private @Nullable RecoveryProbe probe;
  private final List<RecoveryResult> recoveries = new ArrayList<>();
  private boolean faultsEnded;
  private boolean broken;

  /** A step that waits for its event. */
  private record EventWait(int index, Trigger trigger, long sinceNanos, long untilNanos) {}

  /**
   * @param untilBroken whether the steps end as soon as a check is certain to be broken
   * @param listener receives the start of each step
   */
  StepSequence(
      Scenario scenario,
      RunLimits limits,
      AuditedCluster cluster,
      RunState state,
      Function<Phrase, String> wording,
      boolean untilBroken,
      @Nullable RunListener listener) {
    this.scenario = scenario;
    this.limits = limits;
    this.state = state;
    this.wording = wording;
    this.untilBroken = untilBroken;
    this.listener = listener;
    for (Step step : scenario.steps()) {
      steps.add(new StepRun(steps.size() + 1, step, wording));
    }
    this.commands = new StepCommandSubmitter(cluster, state, steps, scenario.workload(), scheduler);
    this.runner = new StepRunner(steps.size(), new ScenarioScript());
  }

  List<StepRun> steps() {
    return steps;
  }

  /** The load that the scenario or its latest step has set. */
  WorkloadSettings workload() {
    return commands.workload();
  }

  /** Those of the steps that await a recovery, then the one after the last fault. */
  List<RecoveryResult> recoveries() {
    return recoveries;
  }

  /** Whether the recovery after the last fault was probed. */
  boolean haveFaultsEnded() {
    return faultsEnded;
  }

  /** Whether the steps ended early, at a broken check. */
  boolean isBroken() {
    return broken;
  }

  // The clock

  /** Starts the scenario's clock, and returns how many milliseconds later the steps ended. */
  long run() throws InterruptedException {
    beganNanos = nowNanos();
    eventsAfter = state.lastSequence();

    scenario.recoveryCheck().ifPresent(check -> probeAfterLastFault(check.ms()));
    try {
      for (long now = nowNanos(); !isFinished(now); now = nowNanos()) {
        advance(now);
        broken = untilBroken && hasViolation();
      }
      return millisSince(beganNanos);
    } finally {
      if (probe != null) {
        probe.close();
      }
    }
  }

  /** Takes the steps that are due, and then runs one task or sleeps until more may be possible. */
  private void advance(long now) throws InterruptedException {
    int remaining = runner.remaining();
    runner.advance(now);
    OptionalLong next = scheduler.nextNanos();
    if (scheduler.isDue(now)) {
      scheduler.runNext();
    } else if (runner.remaining() == remaining) {
      OptionalLong due = LongStream.concat(next.stream(), nextStepNanos(now).stream()).min();
      state.await(
          () -> !next.equals(scheduler.nextNanos()) || hasEvent() || isFinished(nowNanos()),
          wakeNanos(now, due) - now);
    }
  }

  /** When the next step should be tried, unless it waits for an event or a recovery. */
  private OptionalLong nextStepNanos(long now) {
    if (runner.isDone() || paused) {
      return OptionalLong.empty();
    }
    Step next = scenario.steps().get(steps.size() - runner.remaining());
    return OptionalLong.of(
        runner.isWaiting() ? now + StepScheduler.RETRY_NANOS : nanosAt(next.atMs()));
  }

  private long nowNanos() {
    return state.environment.nanoTime();
  }

  long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nowNanos() - nanos);
  }

  /** When the scenario's clock shows this time, unless it stands still again. */
  private long nanosAt(long ms) {
    return beganNanos + pausedNanos + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** Starts the scenario's clock again, so that later steps keep their distance from this one. */
  private void resume(long pausedSinceNanos) {
    pausedNanos += nowNanos() - pausedSinceNanos;
    paused = false;
  }

  private long wakeNanos(long now, OptionalLong next) {
    long endNanos = nanosAt(scenario.durationMs());
    long wakeNanos =
        now - endNanos < 0 ? endNanos : nanosAt(scenario.durationMs() + limits.outcomeMs());
    if (awaited != null) {
      wakeNanos = awaited.untilNanos;
    }
    // A probe and a pause for it may outlast the last limit, and always have a task.
    boolean overdue = awaited == null && now - wakeNanos >= 0;
    return next.isPresent() && (overdue || next.getAsLong() - wakeNanos < 0)
        ? next.getAsLong()
        : wakeNanos;
  }

  private boolean isFinished(long now) {
    if (broken) {
      return true;
    }
    if (paused || probe != null || now - nanosAt(scenario.durationMs()) < 0) {
      return false;
    }
    boolean allDone = runner.isDone() && scheduler.isEmpty() && commands.areAllAnswered();
    return allDone || now - nanosAt(scenario.durationMs() + limits.outcomeMs()) >= 0;
  }

  private boolean hasViolation() {
    SafetyChecker safety = state.safety();
    return recoveries.stream().anyMatch(RecoveryResult::isViolation)
        || (safety.violations() > 0
            && scenario.effectiveChecks().stream()
                .anyMatch(check ->
                    check instanceof Check.Safety(SafetyProperty property)
                        && safety.finding(property).verdict() == Verdict.BROKEN));
  }

  // Steps

  private final class ScenarioScript implements StepRunner.Script {
    private boolean isEventMissing;

    @Override
    public OptionalLong dueSince(int index, long now) {
      if (!paused) {
        if (now - nanosAt(scenario.steps().get(index).atMs()) < 0) {
          return OptionalLong.empty();
        }
        isEventMissing = false;
        beginStep(index, now);
      }
      EventWait wait = awaited;
      if (wait != null && (hasEvent() || now - wait.untilNanos >= 0)) {
        isEventMissing = !endWait(wait);
      }
      return paused ? OptionalLong.empty() : OptionalLong.of(now);
    }

    @Override
    public boolean isReady(int index, long waitedMs) {
      return isEventMissing || !isWaiting(scenario.steps().get(index), waitedMs);
    }

    @Override
    public void perform(int index) {
      if (!isEventMissing) {
        execute(index);
      }
    }
  }

  private void beginStep(int index, long now) {
    Step step = scenario.steps().get(index);
    // Steps of one moment share their events, so that none is missed that the first one causes.
    if (step.atMs() > (index == 0 ? 0 : scenario.steps().get(index - 1).atMs())) {
      eventsAfter = state.lastSequence();
    }
    Trigger when = step.followsPrevious() ? followingTrigger() : step.when();
    if (when != null) {
      paused = true;
      awaited =
          new EventWait(index, when, now, now + TimeUnit.MILLISECONDS.toNanos(when.withinMs()));
    }
  }

  /** A restart may pause for as long as the scenario lasts. */
  private Trigger followingTrigger() {
    return new Trigger(EventKind.STEPS_ENDED, null, scenario.durationMs() + FOLLOW_LIMIT_MS);
  }

  /** A step that is expected to be refused is submitted in any case. */
  private boolean isWaiting(Step step, long waitedMs) {
    boolean noLeader =
        waitedMs < limits.leaderMs() && !state.resolve(targets -> targets.isReady(step.action()));
    boolean busy =
        waitedMs < limits.outcomeMs()
            && step.expect() == Step.Expectation.OK
            && !state.resolve(targets -> targets.isFree(step.action()));
    return noLeader || busy;
  }

  private void execute(int index) {
    if (listener != null) {
      listener.stepStarted(index + 1, millisSince(beganNanos));
    }
    StepRun run = steps.get(index);
    if (run.step().action() instanceof StepAction.AwaitRecovery(long limitMs)) {
      awaitRecovery(index, limitMs);
    } else {
      commands.perform(run.step().action(), run);
    }
  }

  // Events

  private boolean hasEvent() {
    return awaited != null && findEvent(awaited) != null;
  }

  private RecentEvents.@Nullable Event findEvent(EventWait wait) {
    if (wait.trigger.event() != EventKind.STEPS_ENDED) {
      return state.findEvent(wait.trigger, eventsAfter);
    }
    NodeId leader = state.queryRecovery(RecoveryState::leader).orElse(null);
    NodeId wanted = wait.trigger.node();
    // A recovery ends only when it serves, but a later step may wait for the survivor's election.
    long sequence =
        state.survivorStarted() > eventsAfter ? state.survivorStarted() : state.lastSequence();
    return steps.subList(0, wait.index).stream().allMatch(this::hasEnded)
            && (wanted == null || wanted.equals(leader))
        ? new RecentEvents.Event(sequence, EventKind.STEPS_ENDED, leader, null)
        : null;
  }

  private boolean hasEnded(StepRun run) {
    return run.isDone() && state.areReported(run.commands());
  }

  /** Returns whether the event has come. */
  private boolean endWait(EventWait wait) {
    RecentEvents.Event event = findEvent(wait);
    awaited = null;
    resume(wait.sinceNanos);
    if (!steps.get(wait.index).step().followsPrevious()) {
      state.setTargetEvent(event);
      eventsAfter = event == null ? eventsAfter : event.sequence();
    }
    if (event == null) {
      steps.get(wait.index).markSkipped(wait.trigger.skipReason());
    }
    return event != null;
  }

  // Recoveries

  private void awaitRecovery(int index, long limitMs) {
    StepRun run = steps.get(index);
    List<StepRun> earlier = steps.subList(0, index);
    long sinceNanos = nowNanos();
    paused = true;

    scheduler.runWhen(
        sinceNanos,
        waitedMs -> waitedMs >= limits.outcomeMs() || areOver(earlier),
        () -> {
          if (millisSince(sinceNanos) < limits.outcomeMs() || areOver(earlier)) {
            probe(
                limitMs,
                recovery -> {
                  recordRecovery(run, recovery);
                  resume(sinceNanos);
                });
          } else {
            run.markSkipped(
                "earlier steps and faults did not end within " + limits.outcomeMs() + " ms");
            resume(sinceNanos);
          }
        });
  }

  /** A failure that faults explain concerns the step, but not the check: more steps follow. */
  private void recordRecovery(StepRun run, RecoveryResult recovery) {
    String text = recovery.describe().replaceFirst("\\.$", "");
    if (recovery.verdict() == Verdict.NOT_KNOWN) {
      run.markSkipped(text);
    } else {
      run.recordTargets(List.of(), 1);
      run.addOutcome(
          recovery.verdict() == Verdict.HOLDS
              ? Outcome.Ok.PLAIN
              : new Outcome.Fail(FailReason.WRONG_STATE, Phrase.verbatim(text)));
    }
    if (!recovery.explained() && run.step().expect() != Step.Expectation.FAIL) {
      recoveries.add(recovery);
    }
  }

  private void probeAfterLastFault(long limitMs) {
    Consumer<RecoveryResult> record =
        recovery -> {
          recoveries.add(recovery);
          faultsEnded = true;
        };
    scheduler.scheduleWhen(beganNanos, waitedMs -> areOver(steps), () -> probe(limitMs, record));
  }

  /** Whether these steps have ended, and so have all faults with a duration. */
  private boolean areOver(List<StepRun> runs) {
    return runs.stream().allMatch(run -> run.step().isClientRequest() || hasEnded(run))
        && !state.queryRecovery(RecoveryState::isFaultEnding);
  }

  private void probe(long limitMs, Consumer<RecoveryResult> then) {
    RecoveryProbe started =
        new RecoveryProbe(state, wording, limitMs, untilBroken, commands::submitTracked);
    probe = started;
    scheduler.runWhen(
        nowNanos(),
        waitedMs -> started.poll(),
        () -> {
          started.close();
          probe = null;
          then.accept(started.result());
        });
  }
}
