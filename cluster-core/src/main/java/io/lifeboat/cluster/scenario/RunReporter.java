package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.account.AccountSummary;
import io.lifeboat.cluster.account.ServiceAccount;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.ClientSummary;
import io.lifeboat.cluster.checker.OperationCounter;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.checker.WriteAudit;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.TimeMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects what the phases of a run measure, evaluates the checks, and creates the report. */
final class RunReporter {
  static final String STEPS_CARRIED_OUT = "steps-carried-out";

  private final Scenario scenario;
  private final long seed;
  private final TimeMode time;
  private final RunState state;
  private final StepSequence sequence;

  private @Nullable String obstacle;
  private @Nullable Long startupMs;
  private long durationMs;
  private long threadsLateMs;
  private @Nullable Long unavailableMs;
  private @Nullable Symptoms symptoms;
  private @Nullable WriteAudit audit;
  private String auditMissing = "";
  private Fact.@Nullable OperationsJudged clientHistory;
  private String clientHistoryMissing = "";

  RunReporter(Scenario scenario, long seed, TimeMode time, RunState state, StepSequence sequence) {
    this.time = time;
    this.scenario = scenario;
    this.seed = seed;
    this.state = state;
    this.sequence = sequence;
  }

  void onStartFailed(String reason) {
    obstacle = reason;
    onEndedEarly(reason);
  }

  void onStarted(long afterMs) {
    startupMs = afterMs;
  }

  void onStepsEnded(long afterMs, long lateMs, long withoutServiceMs, Symptoms seen) {
    durationMs = afterMs;
    threadsLateMs = lateMs;
    unavailableMs = withoutServiceMs;
    symptoms = seen;
  }

  void onEndedEarly(String reason) {
    auditMissing = reason;
    clientHistoryMissing = reason;
  }

  void onAudited(Awaited<WriteAudit> writes, Awaited<Fact.OperationsJudged> operations) {
    audit = writes.value();
    auditMissing = writes.failure();
    clientHistory = operations.value();
    clientHistoryMissing = operations.failure();
  }

  RunResult result(@Nullable ClientSummary clients) {
    List<StepRun> steps = sequence.steps();
    steps.forEach(run -> run.addFailedReverts(state.failedRevertsOf(run.commands())));
    List<StepReport> open =
        steps.stream().filter(StepRun::hasPendingCommands).map(StepRun::report).toList();
    return new RunResult(report(clients), sequence.recoveries(), open, threadsLateMs);
  }

  private ScenarioReport report(@Nullable ClientSummary clients) {
    List<StepReport> stepReports = sequence.steps().stream().map(StepRun::report).toList();
    OperationCounter.Totals totals = state.operations();
    ServiceAccount account = state.account();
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
            sequence.recoveries(),
            sequence.haveFaultsEnded(),
            state.repairs(),
            symptoms == null ? null : symptoms.with(account),
            state.work());
    List<CheckResult> checks = new ArrayList<>();
    scenario.effectiveChecks().forEach(check -> checks.add(check.evaluate(evidence)));
    checks.add(checkStepsExecuted(sequence.steps()));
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
        clients == null
            ? null
            : new ClientSummary(clients.reads(), clients.priorities(), AccountSummary.of(account)),
        scenario.algorithm().word(),
        audit == null || audit.unreadable() > 0
            ? null
            : new ScenarioReport.UnansweredWrites(
                audit.notKnownApplied(), audit.notKnown() - audit.notKnownApplied()),
        scenario.engine().isImplied() ? null : scenario.engine().word(),
        time == TimeMode.REAL ? null : "simulated",
        state
            .environment
            .control()
            .map(clock -> clock.waited().toMillis())
            .filter(ms -> ms > 0)
            .orElse(null));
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
  static CheckResult checkStepsExecuted(List<StepRun> steps) {
    List<StepRun> odd =
        steps.stream().filter(step -> step.report().asExpected() != Verdict.HOLDS).toList();
    if (odd.isEmpty()) {
      String evidence =
          steps.isEmpty()
              ? "There are no steps."
              : steps.size() == 1
                  ? "The step went as expected."
                  : (steps.size() == 2 ? "Both" : "All " + steps.size())
                      + " steps went as expected.";
      return new CheckResult(STEPS_CARRIED_OUT, Verdict.HOLDS, evidence);
    }
    Verdict verdict =
        Verdict.overall(odd.stream().map(step -> step.report().asExpected()).toList());
    String evidence = odd.stream().map(StepRun::describeSurprise).collect(Collectors.joining(" "));
    return new CheckResult(STEPS_CARRIED_OUT, verdict, evidence);
  }
}
