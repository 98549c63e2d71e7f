package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.Variant;

/** Runs a scenario with one of the clusters, which it starts and closes. */
@FunctionalInterface
public interface ComparisonRunner {
  /**
   * Runs the scenario to completion on the calling thread.
   *
   * @throws InterruptedException when interrupted; the run was cancelled and its cluster closed
   */
  ComparedRun run(Scenario scenario, ClusterConfig config, Variant variant)
      throws InterruptedException;
}
