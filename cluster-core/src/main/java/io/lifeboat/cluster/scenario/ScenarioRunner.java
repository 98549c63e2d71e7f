package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.AuditedCluster;
import io.lifeboat.cluster.concurrent.Closing;
import io.lifeboat.cluster.fact.FactListener;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.text.Phrase;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs a scenario with a new cluster. It waits for the first acknowledged write, carries out the
 * steps at their times, stops the load, waits for the replicas, reads every write again, and
 * evaluates the checks. Every wait has a time limit; what is not known by then stays "not known".
 */
public final class ScenarioRunner {
  private final Function<ClusterConfig, ? extends AuditedCluster> clusters;
  private final RunLimits limits;
  private final Supplier<AlarmWatch> alarms;
  private final BiFunction<EngineKind, Phrase, String> wording;

  /**
   * @param clusters creates a cluster that has not started
   */
  public ScenarioRunner(
      Function<ClusterConfig, ? extends AuditedCluster> clusters, RunLimits limits) {
    this(clusters, limits, () -> AlarmWatch.NONE);
  }

  /**
   * Creates a runner that can also check alarms.
   *
   * @param alarms creates a watch for each run that needs one
   */
  public ScenarioRunner(
      Function<ClusterConfig, ? extends AuditedCluster> clusters,
      RunLimits limits,
      Supplier<AlarmWatch> alarms) {
    this(clusters, limits, alarms, (_, phrase) -> phrase.toString());
  }

  /**
   * Creates a runner with its own texts for the cluster's explanations.
   *
   * @param wording returns part of an English sentence, for steps' details and checks' evidence
   */
  public ScenarioRunner(
      Function<ClusterConfig, ? extends AuditedCluster> clusters,
      RunLimits limits,
      Supplier<AlarmWatch> alarms,
      BiFunction<EngineKind, Phrase, String> wording) {
    this.wording = wording;
    this.alarms = alarms;
    this.clusters = clusters;
    this.limits = limits;
  }

  /**
   * Runs the scenario from start to end on the calling thread. The cluster is always closed
   * afterwards.
   *
   * @param listener receives every fact as well, up to the last one; a {@link RunListener} also
   *     receives the start of the scenario's clock
   * @throws InterruptedException when interrupted, which ends the run
   */
  public ScenarioReport run(Scenario scenario, long seed, FactListener listener)
      throws InterruptedException {
    return run(scenario, scenario.config(seed), listener);
  }

  /** Runs the scenario with a different configuration of the cluster. */
  public ScenarioReport run(Scenario scenario, ClusterConfig config, FactListener listener)
      throws InterruptedException {
    return runWithDetails(scenario, config, listener, false).report();
  }

  /**
   * Runs the scenario, and returns more than its report.
   *
   * @param untilBroken whether the run ends as soon as one of its safety properties or a recovery
   *     is broken; the other checks are then not known
   */
  public RunResult runWithDetails(
      Scenario scenario, ClusterConfig config, FactListener extraListener, boolean untilBroken)
      throws InterruptedException {
    AuditedCluster cluster = clusters.apply(config);
    try {
      ScenarioRun run =
          new ScenarioRun(
              scenario,
              config.seed(),
              limits,
              cluster,
              scenario.checkedAlarms().isEmpty() ? AlarmWatch.NONE : alarms.get(),
              phrase -> wording.apply(config.engine(), phrase),
              untilBroken,
              extraListener instanceof RunListener listener ? listener : null);
      cluster.subscribe(record -> {
        run.onFact(record);
        extraListener.onFact(record);
      });
      return run.run();
    } finally {
      Closing.within(limits.closeMs(), cluster::close);
    }
  }
}
