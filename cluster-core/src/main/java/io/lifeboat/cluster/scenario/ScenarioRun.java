package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.text.Phrase;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The phases of one run of a scenario: start, steps, convergence and audit. It runs on the thread
 * that calls {@link #run}.
 */
final class ScenarioRun {
  private final Scenario scenario;
  private final RunLimits limits;
  private final AuditedCluster cluster;
  private final AlarmWatch alarms;
  private final @Nullable RunListener listener;
  private final RunState state;
  private final StepSequence steps;
  private final RunReporter reporter;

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
      Function<Phrase, String> wording,
      boolean untilBroken,
      @Nullable RunListener listener) {
    this.scenario = scenario;
    this.limits = limits;
    this.cluster = cluster;
    this.alarms = alarms;
    this.listener = listener;
    this.state = new RunState(cluster.environment(), new Random(seed));
    this.steps = new StepSequence(scenario, limits, cluster, state, wording, untilBroken, listener);
    this.reporter = new RunReporter(scenario, seed, cluster.config().time(), state, steps);
  }

  void onFact(FactRecord record) {
    alarms.onFact(record);
    state.onFact(record);
  }

  RunResult run() throws InterruptedException {
    long startedNanos = cluster.environment().nanoTime();
    String obstacle = start();
    if (obstacle != null) {
      reporter.onStartFailed(obstacle);
    } else {
      reporter.onStarted(steps.millisSince(startedNanos));
      executeSteps();
      if (steps.isBroken()) {
        reporter.onEndedEarly("The run ended at the first broken check.");
      } else {
        awaitConvergence();
        audit();
      }
    }
    return reporter.result(cluster.clients().orElse(null));
  }

  /** Starts the cluster. Returns the reason for a failure, or null. */
  private @Nullable String start() throws InterruptedException {
    String failure =
        Awaited.of(
                cluster.environment(),
                cluster.start(),
                limits.startMs(),
                "The cluster did not start")
            .failure();
    if (!failure.isEmpty()) {
      return failure;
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

  private void executeSteps() throws InterruptedException {
    try (SchedulingDelayMeter delays = SchedulingDelayMeter.start(cluster.environment())) {
      long beganMicros = state.lastAtMicros();
      long earlierElections = state.elections();
      if (listener != null) {
        listener.clockStarted(beganMicros);
      }
      long durationMs = steps.run();
      long endMicros = beganMicros + TimeUnit.MILLISECONDS.toMicros(durationMs);
      Symptoms symptoms =
          new Symptoms(
              state.elections() - earlierElections,
              Math.max(0, endMicros - Math.max(beganMicros, state.lastElectionMicros())) / 1_000,
              alarms.since(beganMicros),
              state.account(),
              beganMicros);
      reporter.onStepsEnded(
          durationMs, delays.totalMs(), state.unavailableMs(beganMicros, endMicros), symptoms);
    }
  }

  /** Stops the load, and waits until all replicas have reached the same index. */
  private void awaitConvergence() throws InterruptedException {
    WorkloadSettings workload = steps.workload();
    if (workload.enabled()) {
      Command stop = new OperatorCommand.SetWorkload(workload.withEnabled(false));
      Awaited.of(
          cluster.environment(),
          cluster.submit(stop).outcome(),
          limits.outcomeMs(),
          "The load was not stopped");
      long stopped = state.lastSequence();
      state.awaitMs(() -> state.isQuietSince(stopped), limits.quietMs());
    }
    state.sleepMs(limits.freshMs());
    if (state.awaitMs(state::isDigestVerdictReached, scenario.settleMs())) {
      // The incremental digests do not reflect damage in memory.
      Awaited.of(
          cluster.environment(),
          cluster.submit(new OperatorCommand.CompareReplicas()).outcome(),
          limits.outcomeMs(),
          "The replicas were not compared");
      state.awaitMs(state::isDigestVerdictReached, scenario.settleMs());
    }
  }

  /** The operations are judged last, so that the reads of the audit are checked too. */
  private void audit() throws InterruptedException {
    reporter.onAudited(
        Awaited.of(
            cluster.environment(),
            cluster.auditWrites(),
            limits.auditMs(),
            "The writes were not read back"),
        Awaited.of(
            cluster.environment(),
            cluster.judgeOperations(),
            limits.auditMs(),
            "The operations were not checked"));
  }
}
