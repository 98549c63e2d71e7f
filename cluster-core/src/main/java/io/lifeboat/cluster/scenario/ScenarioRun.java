package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.OperationCounter;
import io.lifeboat.cluster.checker.SafetyChecker;
import io.lifeboat.cluster.checker.SafetyProperty;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One run of a scenario. It runs on the thread that calls {@link #run}. */
final class ScenarioRun {
  static final String STEPS_CARRIED_OUT = "steps-carried-out";
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Scenario scenario;
  private final long seed;
  private final RunLimits limits;
  private final AuditedCluster cluster;
  private final boolean untilBroken;
  private final @Nullable RunListener listener;
  private final AlarmWatch alarms;
  private final RunState state;
  private final List<StepRun> steps = new ArrayList<>();
  private final PriorityBlockingQueue<Task> agenda = new PriorityBlockingQueue<>();
  private final AtomicLong taskNumber = new AtomicLong();
  private final StepCommandSubmitter commands;

  private long beganNanos;
  private long beganMicros;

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
  private @Nullable Long startupMs;
  private @Nullable Long unavailableMs;
  private long durationMs;
  private long threadsLateMs;
  private @Nullable Symptoms symptoms;
  private @Nullable WriteAudit audit;
  private @Nullable String obstacle;
  private String auditMissing = "The load never began.";
  private Fact.@Nullable OperationsJudged clientHistory;
  private String clientHistoryMissing = auditMissing;

  /**
   * A run that has not started.
   *
   * @param untilBroken whether the run ends as soon as a check is certain to be broken
   * @param listener receives the start of the clock and of each step
   */
  ScenarioRun(
      Scenario scenario,
      long seed,
      RunLimits limits,
      AuditedCluster cluster,
      AlarmWatch alarms,
      boolean untilBroken,
      @Nullable RunListener listener) {
    this.alarms = alarms;
    this.untilBroken = untilBroken;
    this.listener = listener;
    this.scenario = scenario;
    this.seed = seed;
    this.limits = limits;
    this.cluster = cluster;
    this.state = new RunState(new Random(seed));
    for (Step step : scenario.steps()) {
      steps.add(new StepRun(steps.size() + 1, step));
    }
    this.commands =
        new StepCommandSubmitter(cluster, state, steps, scenario.workload(), this::schedule);
  }

  void onFact(FactRecord record) {
    alarms.onFact(record);
    state.onFact(record);
  }

  RunResult run() throws InterruptedException {
    long startedNanos = System.nanoTime();
    obstacle = start();
    if (obstacle == null) {
      startupMs = millisSince(startedNanos);
      execute();
      if (broken) {
        auditMissing = "The run ended at the first broken check.";
        clientHistoryMissing = auditMissing;
      } else {
        awaitConvergence();
        audit();
        checkLinearizability();
      }
    } else {
      auditMissing = obstacle;
      clientHistoryMissing = obstacle;
    }
    steps.forEach(run -> run.addFailedReverts(state.failedRevertsOf(run.commands())));
    List<StepReport> open =
        steps.stream().filter(StepRun::hasPendingCommands).map(StepRun::report).toList();
    return new RunResult(report(), recoveries, open, threadsLateMs);
  }

  // Start

  /** Starts the cluster. Returns the reason for a failure, or null. */
  private @Nullable String start() throws InterruptedException {
    String notStarted =
        awaitOrDescribeFailure(cluster.start(), limits.startMs(), "The cluster did not start");
    if (notStarted != null) {
      return notStarted;
    }
    if (!state.awaitMs(state::isLeaderReady, limits.readyMs())) {
      return "No leader was ready within " + limits.readyMs() + " ms.";
    }
    WorkloadSettings workload = scenario.workload();
    boolean writes = workload.enabled() && workload.writePercent() > 0;
    if (writes && !state.awaitMs(state::isFirstWriteAcknowledged, limits.readyMs())) {
      return "No write was acknowledged within " + limits.readyMs() + " ms.";
    }
    if (workload.enabled()) {
      // The first seconds of a program are slow, and the delays would look like faults.
      state.awaitMs(state::isServingSteadily, limits.calmMs());
    }
    return null;
  }

  private static @Nullable String awaitOrDescribeFailure(
      CompletionStage<?> stage, long limitMs, String what) throws InterruptedException {
    try {
      stage.toCompletableFuture().get(limitMs, TimeUnit.MILLISECONDS);
      return null;
    } catch (TimeoutException e) {
      return what + " within " + limitMs + " ms.";
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      return what + ": " + (cause.getMessage() == null ? cause : cause.getMessage()) + ".";
    }
  }

  // Steps

  private void execute() throws InterruptedException {
    try (SchedulingDelayMeter wait = SchedulingDelayMeter.start()) {
      executeSteps();
      threadsLateMs = wait.totalMs();
    } finally {
      if (probe != null) {
        probe.close();
      }
    }
  }

  private void executeSteps() throws InterruptedException {
    beganMicros = state.lastAtMicros();
    long earlierElections = state.elections();
    if (listener != null) {
      listener.clockStarted(beganMicros);
    }
    beganNanos = System.nanoTime();
    eventsAfter = state.lastSequence();
    scheduleStep(0);
    scenario
        .recoveryCheck()
        .ifPresent(check -> schedule(beganNanos, () -> probeAfterLastFault(check.ms())));
    for (long now = System.nanoTime(); !isFinished(now); now = System.nanoTime()) {
      Task next = agenda.peek();
      EventWait wait = awaited;
      if (wait != null && (hasEvent() || now - wait.untilNanos >= 0)) {
        endWait(wait);
      } else if (next != null && next.isDue(now)) {
        agenda.remove(next);
        next.action.run();
      } else {
        state.await(
            () ->
                isDifferentTask(next, agenda.peek()) || hasEvent() || isFinished(System.nanoTime()),
            wakeNanos(now, next) - now);
      }
      broken = untilBroken && hasViolation();
    }
    durationMs = millisSince(beganNanos);
    long endMicros = beganMicros + TimeUnit.MILLISECONDS.toMicros(durationMs);
    unavailableMs = state.unavailableMs(beganMicros, endMicros);
    symptoms =
        new Symptoms(
            state.elections() - earlierElections,
            Math.max(0, endMicros - Math.max(beganMicros, state.lastElectionMicros())) / 1_000,
            alarms.since(beganMicros));
  }

  private static boolean isDifferentTask(@Nullable Task one, @Nullable Task other) {
    return (one == null ? 0 : one.number) != (other == null ? 0 : other.number);
  }

  /** When the scenario's clock shows this time, unless it stands still again. */
  private long nanosAt(long ms) {
    return beganNanos + pausedNanos + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private long wakeNanos(long now, @Nullable Task next) {
    long endNanos = nanosAt(scenario.durationMs());
    long wakeNanos =
        now - endNanos < 0 ? endNanos : nanosAt(scenario.durationMs() + limits.outcomeMs());
    if (awaited != null) {
      wakeNanos = awaited.untilNanos;
    }
    // A probe and a pause for it may outlast the last limit, and always have a task.
    boolean overdue = awaited == null && now - wakeNanos >= 0;
    return next != null && (overdue || next.atNanos - wakeNanos < 0) ? next.atNanos : wakeNanos;
  }

  private boolean isFinished(long now) {
    if (broken) {
      return true;
    }
    if (paused || probe != null || now - nanosAt(scenario.durationMs()) < 0) {
      return false;
    }
    boolean allDone = agenda.isEmpty() && commands.areAllAnswered();
    return allDone || now - nanosAt(scenario.durationMs() + limits.outcomeMs()) >= 0;
  }

  private boolean hasViolation() {
    SafetyChecker safety = state.safety();
    return recoveries.stream().anyMatch(RecoveryResult::isViolation)
        || (safety.violations() > 0
            && scenario.effectiveChecks().stream()
                .anyMatch(
                    check ->
                        check instanceof Check.Safety(SafetyProperty property)
                            && safety.finding(property).verdict() == Verdict.BROKEN));
  }

  private void scheduleStep(int index) {
    if (index < steps.size()) {
      schedule(nanosAt(scenario.steps().get(index).atMs()), () -> beginStep(index));
    }
  }

  private void beginStep(int index) {
    Step step = scenario.steps().get(index);
    // Steps of one moment share their events, so that none is missed that the first one causes.
    if (step.atMs() > (index == 0 ? 0 : scenario.steps().get(index - 1).atMs())) {
      eventsAfter = state.lastSequence();
    }
    long now = System.nanoTime();
    Trigger when = step.when();
    if (when == null) {
      executeStep(index, now);
    } else {
      paused = true;
      awaited =
          new EventWait(index, when, now, now + TimeUnit.MILLISECONDS.toNanos(when.withinMs()));
    }
  }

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

  private void endWait(EventWait wait) {
    RecentEvents.Event event = findEvent(wait);
    awaited = null;
    resume(wait.sinceNanos);
    state.setTargetEvent(event);
    if (event == null) {
      steps.get(wait.index).markSkipped(wait.trigger.skipReason());
      scheduleStep(wait.index + 1);
    } else {
      eventsAfter = event.sequence();
      executeStep(wait.index, System.nanoTime());
    }
  }

  /** Starts the scenario's clock again, so that later steps keep their distance from this one. */
  private void resume(long pausedSinceNanos) {
    pausedNanos += System.nanoTime() - pausedSinceNanos;
    paused = false;
  }

  private void schedule(long atNanos, Runnable action) {
    agenda.add(new Task(atNanos, taskNumber.incrementAndGet(), action));
    state.signal();
  }

  /**
   * Carries out a step. If the step must wait for a leader or an earlier command, it is tried again
   * soon. The next step waits for it.
   */
  private void executeStep(int index, long dueNanos) {
    Step step = scenario.steps().get(index);
    long now = System.nanoTime();
    if (isWaiting(step, TimeUnit.NANOSECONDS.toMillis(now - dueNanos))) {
      schedule(now + RETRY_NANOS, () -> executeStep(index, dueNanos));
      return;
    }
    if (listener != null) {
      listener.stepStarted(index + 1, millisSince(beganNanos));
    }
    if (step.action() instanceof StepAction.AwaitRecovery(long limitMs)) {
      paused = true;
      awaitRecovery(index, limitMs, now);
    } else {
      commands.perform(step.action(), steps.get(index));
      scheduleStep(index + 1);
    }
  }

  // Recoveries

  private void awaitRecovery(int index, long limitMs, long sinceNanos) {
    StepRun run = steps.get(index);
    if (!haveFaultsEnded(steps.subList(0, index))) {
      if (millisSince(sinceNanos) < limits.outcomeMs()) {
        schedule(System.nanoTime() + RETRY_NANOS, () -> awaitRecovery(index, limitMs, sinceNanos));
      } else {
        run.markSkipped(
            "earlier steps and faults did not end within " + limits.outcomeMs() + " ms");
        resume(sinceNanos);
        scheduleStep(index + 1);
      }
      return;
    }
    probe(
        limitMs,
        recovery -> {
          recordRecovery(run, recovery);
          resume(sinceNanos);
          scheduleStep(index + 1);
        });
  }

  /** A failure that faults explain concerns the step, but not the check: more steps follow. */
  private void recordRecovery(StepRun run, RecoveryResult recovery) {
    String words = recovery.describe().replaceFirst("\\.$", "");
    if (recovery.verdict() == Verdict.NOT_KNOWN) {
      run.markSkipped(words);
    } else {
      run.recordTargets(List.of(), 1);
      run.addOutcome(
          recovery.verdict() == Verdict.HOLDS
              ? Outcome.Ok.PLAIN
              : new Outcome.Fail(FailReason.WRONG_STATE, Phrase.verbatim(words)));
    }
    if (!recovery.explained() && run.step().expect() != Step.Expectation.FAIL) {
      recoveries.add(recovery);
    }
  }

  private void probeAfterLastFault(long limitMs) {
    if (haveFaultsEnded(steps)) {
      probe(
          limitMs,
          recovery -> {
            recoveries.add(recovery);
            faultsEnded = true;
          });
    } else {
      schedule(System.nanoTime() + RETRY_NANOS, () -> probeAfterLastFault(limitMs));
    }
  }

  /** Whether these steps have ended, and so have all faults with a duration. */
  private boolean haveFaultsEnded(List<StepRun> runs) {
    return runs.stream().allMatch(run -> run.step().isClientRequest() || hasEnded(run))
        && !state.queryRecovery(RecoveryState::isFaultEnding);
  }

  private void probe(long limitMs, Consumer<RecoveryResult> then) {
    RecoveryProbe started = new RecoveryProbe(state, limitMs, untilBroken, commands::submitTracked);
    probe = started;
    poll(started, then);
  }

  private void poll(RecoveryProbe polled, Consumer<RecoveryResult> then) {
    RecoveryResult recovery = polled.poll();
    if (recovery == null) {
      schedule(System.nanoTime() + RETRY_NANOS, () -> poll(polled, then));
    } else {
      polled.close();
      probe = null;
      then.accept(recovery);
    }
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

  // End

  /** Stops the load, and waits until all replicas have reached the same index. */
  private void awaitConvergence() throws InterruptedException {
    WorkloadSettings workload = commands.workload();
    if (workload.enabled()) {
      Command stop = new OperatorCommand.SetWorkload(workload.withEnabled(false));
      awaitOrDescribeFailure(
          cluster.submit(stop).outcome(), limits.outcomeMs(), "The load was not stopped");
      long stopped = state.lastSequence();
      state.awaitMs(() -> state.isQuietSince(stopped), limits.quietMs());
    }
    state.sleepMs(limits.freshMs());
    if (state.awaitMs(state::isDigestVerdictReached, scenario.settleMs())) {
      // The incremental digests do not reflect damage in memory.
      awaitOrDescribeFailure(
          cluster.submit(new OperatorCommand.CompareReplicas()).outcome(),
          limits.outcomeMs(),
          "The replicas were not compared");
      state.awaitMs(state::isDigestVerdictReached, scenario.settleMs());
    }
  }

  private void audit() throws InterruptedException {
    CompletionStage<WriteAudit> stage = cluster.auditWrites();
    String notRead =
        awaitOrDescribeFailure(stage, limits.auditMs(), "The writes were not read back");
    if (notRead == null) {
      audit = stage.toCompletableFuture().getNow(null);
    } else {
      auditMissing = notRead;
    }
  }

  /** This comes last, so that the reads of the audit are checked too. */
  private void checkLinearizability() throws InterruptedException {
    CompletionStage<Fact.OperationsJudged> stage = cluster.judgeOperations();
    String notJudged =
        awaitOrDescribeFailure(stage, limits.auditMs(), "The operations were not judged");
    if (notJudged == null) {
      clientHistory = stage.toCompletableFuture().getNow(null);
    } else {
      clientHistoryMissing = notJudged;
    }
  }

  private ScenarioReport report() {
    List<StepReport> stepReports = steps.stream().map(StepRun::report).toList();
    OperationCounter.Totals totals = state.operations();
    RunEvidence evidence =
        new RunEvidence(
            state.safety(),
            state.digests(),
            audit,
            auditMissing,
            unavailableMs,
            totals,
            state.leaderless(),
            state.missingFactCount(),
            clientHistory,
            clientHistoryMissing,
            threadsLateMs,
            recoveries,
            faultsEnded,
            state.repairs(),
            symptoms);
    List<CheckResult> checks = new ArrayList<>();
    scenario.effectiveChecks().forEach(check -> checks.add(check.evaluate(evidence)));
    checks.add(checkStepsExecuted(stepReports));
    return new ScenarioReport(
        scenario.name(),
        seed,
        scenario.nodes(),
        durationMs,
        operations(totals),
        state.failovers(),
        unavailableMs,
        state.agreement(),
        checks,
        Verdict.overall(checks.stream().map(CheckResult::verdict).toList()),
        obstacle,
        scenario.electionTimeoutMs(),
        scenario.heartbeatMs(),
        scenario.flushOnCommit() || scenario.engine().has(EngineKind.Trait.ALWAYS_FLUSHES),
        startupMs,
        stepReports,
        state.reaction(),
        cluster.clients().orElse(null),
        scenario.algorithm().word(),
        audit == null || audit.unreadable() > 0
            ? null
            : new ScenarioReport.UnansweredWrites(
                audit.notKnownApplied(), audit.notKnown() - audit.notKnownApplied()),
        scenario.engine().isImplied() ? null : scenario.engine().word());
  }

  private ScenarioReport.Operations operations(OperationCounter.Totals totals) {
    return new ScenarioReport.Operations(
        totals.acknowledged(),
        totals.refused(),
        totals.failed(),
        totals.notKnown(),
        audit == null ? null : audit.lostIfKnown(),
        totals.acknowledgedReads(),
        totals.acknowledgedWrites(),
        audit == null ? null : audit.doubledIfKnown());
  }

  /** If a step did not happen, the run proves nothing about the scenario. */
  static CheckResult checkStepsExecuted(List<StepReport> steps) {
    List<StepReport> odd =
        steps.stream().filter(step -> step.asExpected() != Verdict.HOLDS).toList();
    if (odd.isEmpty()) {
      String evidence =
          steps.isEmpty()
              ? "There are no steps."
              : steps.size() == 1
                  ? "The step went as expected."
                  : "All " + steps.size() + " steps went as expected.";
      return new CheckResult(STEPS_CARRIED_OUT, Verdict.HOLDS, evidence);
    }
    Verdict verdict = Verdict.overall(odd.stream().map(StepReport::asExpected).toList());
    String evidence =
        odd.stream()
            .map(
                step ->
                    "Step "
                        + step.step()
                        + " ("
                        + step.word()
                        + "): "
                        + step.outcome()
                        + (step.detail().isEmpty() ? "" : ", " + step.detail())
                        + ".")
            .collect(Collectors.joining(" "));
    return new CheckResult(STEPS_CARRIED_OUT, verdict, evidence);
  }

  private static long millisSince(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
  }

  /** A step that waits for its event. */
  private record EventWait(int index, Trigger trigger, long sinceNanos, long untilNanos) {}

  /**
   * A task with its time. Tasks for the same time run in the order in which they were scheduled.
   */
  private record Task(long atNanos, long number, Runnable action) implements Comparable<Task> {
    boolean isDue(long now) {
      return atNanos - now <= 0;
    }

    @Override
    public int compareTo(Task other) {
      int byTime = Long.compare(atNanos - other.atNanos, 0);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }
}
