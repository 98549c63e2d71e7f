package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import java.util.List;

/** Short seeded scenarios with lost leaders, partitions and crashes. */
final class Campaign {
  static final String LEADER_LOSS =
      """
      {"atMs": 500, "do": "kill", "target": "leader", "durationMs": 1500}\
      """;
  static final List<String> STEPS =
      List.of(
          LEADER_LOSS,
          """
          {"atMs": 500, "do": "partition", "groups": [["leader", "follower"], "rest"], "durationMs": 1500}\
          """,
          """
          {"atMs": 300, "do": "disturb-links", "from": "all", "lossPercent": 30, "durationMs": 900},
          {"atMs": 700, "do": "kill", "target": "majority", "durationMs": 600},
          {"atMs": 2000, "do": "kill", "target": "all", "durationMs": 300}\
          """);

  private Campaign() {}

  static Scenario scenario(String steps) throws BadScenarioException {
    return ScenarioParser.parse(
        "campaign.json",
        """
        {"name": "campaign", "nodes": 5, "durationMs": 4000, "settleMs": 30000,
         "workload": {"operationsPerSecond": 200, "writePercent": 50, "keys": 10},
         "steps": [%s],
         "checks": [{"name": "log-matching"}, {"name": "acknowledged-writes-readable"},
           {"name": "digests-agree"}, {"name": "linearizable"}]}
        """
            .formatted(steps));
  }

  /** Runs the scenario, whose checks must hold. */
  static ScenarioReport hold(Scenario scenario, long seed, TimeMode time)
      throws InterruptedException {
    ScenarioReport report =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT)
            .run(scenario, scenario.config(seed).withTime(time), record -> {});
    assertThat(report.verdict())
        .as("seed %d: %s %s", seed, report.obstacle(), report.checks())
        .isEqualTo(Verdict.HOLDS);
    return report;
  }
}
