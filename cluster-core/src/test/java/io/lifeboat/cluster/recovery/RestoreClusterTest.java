package io.lifeboat.cluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag("integration")
class RestoreClusterTest {
  /** The slow client stretches the restore, so that the write and the kill fall into it. */
  @ParameterizedTest
  @ValueSource(strings = {"raft", "paxos"})
  void restoreSurvivesConcurrentWriteAndLeaderLoss(String algorithm) throws Exception {
    Scenario scenario =
        ScenarioParser.parse(
            "write-during-restore.json",
            """
            {"name": "write-during-restore", "nodes": 3, "algorithm": "%s", "durationMs": 4000,
             "settleMs": 60000, "workload": {"operationsPerSecond": 40, "keys": 10},
             "steps": [
               {"atMs": 0, "do": "client-write", "key": "a", "value": "1"},
               {"atMs": 700, "do": "back-up"},
               {"atMs": 1200, "do": "slow-client", "delayMs": 60, "durationMs": 1500},
               {"atMs": 1300, "do": "restore", "backup": "latest"},
               {"atMs": 1700, "do": "client-write", "key": "b", "value": "2", "expect": "any"},
               {"atMs": 1900, "do": "kill", "target": "leader", "durationMs": 1000}],
             "checks": [
               {"name": "acknowledged-writes-readable"},
               {"name": "linearizable"},
               {"name": "digests-agree"}]}
            """
                .replace("%s", algorithm));
    List<Fact> facts = new CopyOnWriteArrayList<>();
    ScenarioReport report =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT)
            .run(scenario, 42, record -> facts.add(record.fact()));
    assertThat(report.checks())
        .as(report.toJson())
        .extracting(CheckResult::verdict)
        .containsOnly(Verdict.HOLDS);
    assertThat(facts).filteredOn(Fact.BackupRestored.class::isInstance).hasSize(1);
  }
}
