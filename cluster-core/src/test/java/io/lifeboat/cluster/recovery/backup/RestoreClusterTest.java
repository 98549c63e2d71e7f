package io.lifeboat.cluster.recovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.checker.CheckResult;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BackupInfo;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.ScenarioReport;
import io.lifeboat.cluster.scenario.ScenarioRunner;
import io.lifeboat.cluster.storage.keyvalue.KeyValueEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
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

  @ParameterizedTest
  @ValueSource(strings = {"raft", "paxos"})
  void restoreKeepsDisputedStatesAndEndsDispute(String algorithm, @TempDir Path data)
      throws Exception {
    List<Fact> facts =
        run(
            algorithm,
            data,
            """
            "do": "kill", "target": "n3"
            "do": "await-recovery", "ms": 30000
            "do": "client-write", "key": "a", "value": "1"
            "do": "back-up"
            "do": "apply-wrongly", "target": "n2", "key": "a"
            "do": "client-write", "key": "a", "value": "2"
            "do": "compare"
            "do": "back-up", "expect": "fail"
            "do": "restore", "backup": "latest"
            "do": "client-read", "key": "a", "expectValue": "1"
            "do": "back-up"
            """);
    assertThat(keptValue(data, "n1")).isEqualTo("2");
    assertThat(keptValue(data, "n2")).isNotEqualTo("2");
    assertThat(BackupFolder.list(data.resolve("backups"))).hasSize(2);
    assertThat(results(facts)).anyMatch(result -> result.endsWith("kept in before-restore-1"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "paxos"})
  void restoreReplacesDamagedMemoryOfAllReplicas(String algorithm, @TempDir Path data)
      throws Exception {
    List<Fact> facts =
        run(
            algorithm,
            data,
            """
            "do": "client-write", "key": "a", "value": "1"
            "do": "back-up"
            "do": "change-state", "target": "n1", "key": "a", "evenIfLast": true
            "do": "change-state", "target": "n2", "key": "a", "evenIfLast": true
            "do": "change-state", "target": "n3", "key": "a", "evenIfLast": true
            "do": "restore", "backup": "latest"
            "do": "client-read", "key": "a", "expectValue": "1"
            """);
    assertThat(keptValue(data, "n1")).isNotEqualTo("1");
    assertThat(results(facts)).anyMatch(result -> result.contains("before-restore-1; restart"));
    assertThat(facts.stream().dropWhile(fact -> !(fact instanceof Fact.BackupRestored)))
        .as("only a transfer that was under way may follow the restore")
        .filteredOn(Fact.LeaderElected.class::isInstance)
        .hasSizeLessThan(3);
  }

  @Test
  void laterRunListsEarlierBackupsAndMakesTheLatest(@TempDir Path data) throws Exception {
    String steps =
        """
        "do": "client-write", "key": "a", "value": "1"
        "do": "back-up"
        "do": "verify-backup", "backup": "latest"
        """;
    run("raft", data, steps);
    String first = BackupFolder.list(data.resolve("backups")).getFirst();
    String ahead = "29990101-000000-i900";
    Files.createDirectory(data.resolve("backups").resolve(ahead));

    assertThat(run("raft", data, steps))
        .contains(new Fact.BackupChecked(ahead, "manifest.sha256 is missing"))
        .filteredOn(Fact.BackupsListed.class::isInstance)
        .flatMap(fact -> ((Fact.BackupsListed) fact).backups())
        .map(BackupInfo::name)
        .containsExactly(first, ahead);
  }

  @Test
  void laterRunKnowsScheduleMarksAndDamage(@TempDir Path data) throws Exception {
    run(
        "raft",
        data,
        """
        "do": "switch", "name": "scheduled-backup", "on": true
        "do": "client-write", "key": "a", "value": "1"
        "do": "compare"
        "do": "stop", "target": "n1"
        "do": "client-write", "key": "a", "value": "2"
        "do": "back-up"
        "do": "restore", "backup": "latest"
        "do": "kill", "target": "n2"
        "do": "recover-quorum", "target": "n1"
        """);
    List<String> names = BackupFolder.list(data.resolve("backups"));
    Files.writeString(data.resolve("backups/" + names.getFirst() + "/entries-0001.jsonl"), "x");

    List<Fact> facts = run("raft", data, "\"do\": \"verify-backup\", \"backup\": \"latest\"");

    assertThat(facts)
        .contains(new Fact.SwitchChanged(SwitchName.SCHEDULED_BACKUP, true))
        .anyMatch(fact ->
            fact instanceof Fact.BackupChecked f
                && f.name().equals(names.getFirst())
                && f.damage() != null)
        .anyMatch(fact ->
            fact instanceof Fact.BackupsListed f
                && f.beforeRestore().equals(List.of(names.getLast()))
                && f.sharedIndices().keySet().containsAll(names));
  }

  /** Runs one step for each line, each after the previous one has ended. */
  private static List<Fact> run(String algorithm, Path data, String lines) throws Exception {
    String steps =
        lines
            .lines()
            .map(line -> "{\"when\": \"steps-ended\", \"withinMs\": 60000, " + line + "}")
            .collect(Collectors.joining(","));
    Scenario scenario =
        ScenarioParser.parse(
            "steps.json",
            """
            {"name": "steps", "nodes": 3, "algorithm": "%s", "durationMs": 500,
             "workload": {"enabled": false}, "checks": [{"name": "recovers"}],
             "steps": [{"atMs": 0, "do": "await-recovery", "ms": 30000}, %s]}
            """
                .formatted(algorithm, steps));
    List<Fact> facts = new CopyOnWriteArrayList<>();
    ScenarioReport report =
        new ScenarioRunner(EmbeddedCluster::new, RunLimits.DEFAULT)
            .run(
                scenario,
                scenario.config(2).withDataDirectory(data),
                record -> facts.add(record.fact()));
    assertThat(report.verdict()).as("%s", report.checks()).isEqualTo(Verdict.HOLDS);
    return facts;
  }

  private static List<String> results(List<Fact> facts) {
    return facts.stream()
        .filter(Fact.CommandCompleted.class::isInstance)
        .map(fact -> ((Fact.CommandCompleted) fact).outcome().explanation().toString())
        .toList();
  }

  private static String keptValue(Path data, String node) throws IOException {
    Path folder = data.resolve("before-restore-1").resolve(node);
    List<KeyValueEntry> entries = new ArrayList<>();
    BackupFolder.open(folder.resolve(BackupFolder.list(folder).getFirst())).read(entries::add);
    return entries.stream()
        .filter(each -> each.key().equals("a"))
        .findAny()
        .orElseThrow()
        .entry()
        .value();
  }
}
