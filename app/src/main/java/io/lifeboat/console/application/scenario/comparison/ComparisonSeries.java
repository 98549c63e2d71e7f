package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.command.ScenarioCompatibility;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a scenario on each cluster of a request, one after the other. */
record ComparisonSeries(ComparisonRunner runner, ComparisonRequest order) {
  private static final Logger log = LoggerFactory.getLogger(ComparisonSeries.class);

  /**
   * @param onRunStarted gets the number of each run, counted from 1
   * @param onResult gets the report after each run
   */
  Note run(IntConsumer onRunStarted, Consumer<ComparisonReport> onResult) {
    List<ComparedRun> runs = new ArrayList<>();
    int all = order.clusters().size();
    try {
      Scenario scenario = BuiltInScenarios.load(order.scenario());
      for (ComparedCluster cluster : order.clusters()) {
        if (!cluster.isAlgorithm() || cluster == ComparedCluster.RAFT) {
          continue;
        }
        EngineKind engine = cluster.engine();
        Optional<Text> unfit =
            ScenarioCompatibility.findProblem(scenario.on(engine, scenario.hosting()))
                .or(() -> ScenarioCompatibility.findProblem(scenario.config(0).withEngine(engine)));
        if (unfit.isPresent()) {
          return new Note(unfit.get(), true);
        }
      }
      PolicySource policy = policy(scenario);
      ClusterConfig config = scenario.config(order.seed()).withPolicy(policy);
      for (ComparedCluster cluster : order.clusters()) {
        onRunStarted.accept(runs.size() + 1);
        runs.add(runner.run(scenario, config, cluster.variant(scenario.tolerance())));
        onResult.accept(
            new ComparisonReport(scenario.name(), order.seed(), policy.fileName(), runs));
      }
      return new Note(Text.of(ComparisonMsg.NOTE_DONE, all), false);
    } catch (InterruptedException e) {
      log.debug("Given up", e);
      return new Note(Text.of(ComparisonMsg.NOTE_CANCELLED, runs.size(), all), false);
    } catch (RuntimeException e) {
      log.error("LB-006: the comparison failed", e);
      return new Note(Text.of(ComparisonMsg.NOTE_FAILED, runs.size(), all, e.toString()), true);
    }
  }

  /** The policy of the scenario, or else the default one. */
  private static PolicySource policy(Scenario scenario) {
    String named = scenario.policy();
    return named == null
        ? BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA)
        : BuiltInPolicies.find(named).orElseThrow(() -> new IllegalStateException(named));
  }
}
