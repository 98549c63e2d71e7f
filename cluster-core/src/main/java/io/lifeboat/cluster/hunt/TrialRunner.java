package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.scenario.AlarmWatch;
import io.lifeboat.cluster.scenario.RunResult;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.scenario.StepReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs plans on real clusters, and records them. Several threads may use it at once.
 *
 * @param folder for the recordings
 */
record TrialRunner(
    ScenarioRunner runner,
    StackTraceCollector traces,
    LossPreview preview,
    Supplier<AlarmWatch> alarms,
    Path folder)
    implements TrialPool.Runner {
  @Override
  public Trial run(Plan plan, boolean whole) throws IOException, InterruptedException {
    Scenario scenario = plan.scenario();
    Path recording = Files.createTempFile(folder, "run-", ".part");
    long beganNanos = System.nanoTime();
    RunResult result;
    List<FactRecord> heard = Collections.synchronizedList(new ArrayList<>());
    StackTraceCollector.Capture watch = traces.startCapture();
    try (watch;
        HistoryWriter history = HistoryWriter.open(recording, HistoryWriter.DEFAULT_MAX_BYTES)) {
      FactListener both =
          record -> {
            heard.add(record);
            history.onFact(record);
          };
      result = runner.runWithDetails(scenario, scenario.config(plan.seed()), both, !whole);
    } catch (InterruptedException e) {
      Files.deleteIfExists(recording);
      throw e;
    }
    List<FactRecord> facts = List.copyOf(heard);
    List<Symptom> symptoms = new ArrayList<>(Oracles.judge(result, facts, preview, alarms.get()));
    symptoms.addAll(watch.attributedTraces());
    boolean kept = !symptoms.isEmpty() || !watch.ambiguousTraces().isEmpty();
    if (!kept) {
      Files.delete(recording);
    }
    return new Trial(
        plan,
        symptoms,
        watch.ambiguousTraces(),
        symptoms.isEmpty() ? inconclusiveReason(result, facts) : null,
        idleSteps(plan, result),
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos),
        kept ? recording : null);
  }

  private static @Nullable String inconclusiveReason(RunResult result, List<FactRecord> facts) {
    String obstacle = result.report().obstacle();
    return obstacle != null
        ? obstacle
        : Oracles.guaranteeChecks(result, facts).stream()
            .filter(check -> check.verdict() != Verdict.HOLDS)
            .map(check -> check.name() + ": " + check.evidence())
            .findFirst()
            .orElse(null);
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
