package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.client.ClientPort;
import io.lifeboat.cluster.concurrent.Closing;
import io.lifeboat.cluster.concurrent.SchedulingDelayMeter;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.Check;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.RunResult;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.scenario.StepReport;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Redaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs plans on clusters, and records them. Several threads may use it at once.
 *
 * @param folder for the recordings
 */
record TrialRunner(
    Function<ClusterConfig, ? extends AuditedCluster> clusters,
    RunLimits limits,
    StackTraceCollector traces,
    LossPreview preview,
    Supplier<AlarmWatch> alarms,
    Path folder,
    TimeMode time)
    implements TrialPool.Runner {
  /** Longer than a recovery may take, and than any alarm's window and off-delay. */
  private static final long INSPECTION_WAIT_MS = 20_000;

  @Override
  public Trial run(Plan plan, boolean whole) throws IOException, InterruptedException {
    Scenario scenario = plan.scenario();
    Path recording = Files.createTempFile(folder, "run-", ".part");
    long beganNanos = System.nanoTime();
    RunResult result;
    Inspection.Answer answer;
    List<AnswerOracle.Answer> probed;
    FactLog heard;
    StackTraceCollector.Capture watch = traces.startCapture();
    try (watch;
        HistoryWriter history =
            HistoryWriter.open(
                recording, HistoryWriter.DEFAULT_MAX_BYTES, Redaction.of((Path) null))) {
      ClusterConfig config = scenario.config(plan.seed()).withTime(time);
      AuditedCluster cluster = clusters.apply(config);
      heard = new FactLog(cluster.environment());
      try {
        ClientPort port =
            cluster instanceof ClientPort own ? own : ClientPort.unavailable(Phrase.EMPTY);
        try (AnswerProbe probe = new AnswerProbe(cluster.environment(), port)) {
          FactListener all =
              record -> {
                heard.onFact(record);
                history.onFact(record);
                probe.onFact(record);
              };
          result =
              new ScenarioRunner(_ -> new BorrowedCluster(cluster), limits)
                  .runWithDetails(scenario, config, all, !whole);
          probed = probe.answers();
        }
        answer = inspect(cluster, result, heard);
      } finally {
        Closing.within(limits.closeMs(), cluster::close);
      }
    } catch (InterruptedException e) {
      Files.deleteIfExists(recording);
      throw e;
    }
    List<FactRecord> facts = Inspection.factsBefore(heard.after(0));
    List<Symptom> symptoms =
        new ArrayList<>(Oracles.judge(result, facts, probed, preview, alarms.get()));
    symptoms.addAll(answer.symptoms());
    Optional<NodeId> forgetful = Amnesia.find(facts);
    if (forgetful.isPresent()) {
      symptoms.clear();
    }
    symptoms.addAll(watch.attributedTraces());
    boolean kept = !symptoms.isEmpty() || !watch.ambiguousTraces().isEmpty();
    if (!kept) {
      Files.delete(recording);
    }
    return new Trial(
        plan,
        symptoms,
        watch.ambiguousTraces(),
        symptoms.isEmpty()
            ? forgetful
                .map(node -> node + " was wiped, and ran again under its old ID.")
                .orElse(inconclusiveReason(result, facts, answer))
            : null,
        idleSteps(plan, result),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos),
        kept ? recording : null);
  }

  /** Other checks may be undecided: a shrunk plan often gives them nothing to judge. */
  private Inspection.Answer inspect(Cluster cluster, RunResult result, FactLog heard)
      throws InterruptedException {
    List<CheckResult> checks = Oracles.guaranteeChecks(result, heard.after(0));
    boolean recovered =
        checks.stream()
            .anyMatch(check ->
                check.name().equals(Check.Recovers.NAME) && check.verdict() == Verdict.HOLDS);
    if (!recovered || checks.stream().anyMatch(check -> check.verdict() == Verdict.BROKEN)) {
      return Inspection.Answer.undecided("The run has not recovered, or has broken a check.");
    }
    if (!result.unanswered().isEmpty()) {
      return Inspection.Answer.undecided("A command has not ended.");
    }
    try (SchedulingDelayMeter delays = SchedulingDelayMeter.start(cluster.environment())) {
      return new Inspection(
              cluster.config().engine(),
              command -> cluster.submit(command).id(),
              heard,
              alarms.get(),
              INSPECTION_WAIT_MS,
              delays::totalMs)
          .ask();
    }
  }

  private static @Nullable String inconclusiveReason(
      RunResult result, List<FactRecord> facts, Inspection.Answer answer) {
    String obstacle = result.report().obstacle();
    return obstacle != null
        ? obstacle
        : Oracles.guaranteeChecks(result, facts).stream()
            .filter(check -> check.verdict() != Verdict.HOLDS)
            .map(check -> check.name() + ": " + check.evidence())
            .findFirst()
            .orElse(answer.doubt());
  }

  private static Set<Integer> idleSteps(Plan plan, RunResult result) {
    List<DrawnStep> written = plan.allSteps();
    Set<Integer> idle = new HashSet<>();
    for (StepReport step : result.report().steps()) {
      boolean leftOut =
          step.asExpected() == Verdict.NOT_KNOWN && !result.unanswered().contains(step);
      boolean refused = step.outcome().equals("fail") && step.nodes().size() <= 1;
      if (leftOut || refused) {
        idle.add(written.get(step.step() - 1).id());
      }
    }
    return idle;
  }
}
