package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.hunt.PlanGenerator;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.History;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.scenario.BuiltInScenarios;
import io.lifeboat.console.application.state.ChecksumCheck;
import io.lifeboat.console.application.state.ReplicaChecksum;
import io.lifeboat.console.application.state.headline.SentenceCheck;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The shipped scenarios hold on a real cluster, and the console says nothing false about them. */
@Timeout(3_600)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
@NeedsTiming
class EveryScenarioPlayedTest {
  private static final int TOGETHER = 3;
  private static final long FIRST_DRAWN_SEED = 3_000;
  private static final int DRAWN = 15;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void guardsHoldAgainstMixedFaults() throws IOException {
    assertAllHold(
        run(
            List.of(
                "unfinished-removals-guarded",
                "unknown-candidate-guarded",
                "copied-damage-guarded")));
    assertOutcomesAddUp();
    assertSentencesAreTrue();
  }

  @Test
  @Tag("slow")
  void everyScenarioHolds() throws IOException {
    assertAllHold(
        run(BuiltInScenarios.NAMES.stream().filter(name -> !name.startsWith("etcd-")).toList()));
    assertOutcomesAddUp();
    assertSentencesAreTrue();
  }

  @Test
  void outageOfOnlyNodeIsInAccountChecksAndReport() throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("outage.json"),
            """
            {"name": "outage", "nodes": 1, "tolerance": "none", "durationMs": 5000,
             "workload": {"operationsPerSecond": 400},
             "steps": [{"atMs": 1000, "do": "kill", "target": "n1", "durationMs": 3000}],
             "checks": [{"name": "served-at-least", "percent": 1},
                        {"name": "alarm-not-raised", "alarms": ["replica-differs"]}]}
            """);

    CommandRun run = run(scenario.toString());

    assertAllHold(List.of(run));
    assertOutcomesAddUp();
    String unsent = " [1-9][\\d,]{2,} not sent";
    assertThat(run.output()).containsPattern("% of the requests were served.*\\R.*" + unsent);
    Path recording = recordings().getFirst();
    assertThat(CommandRun.outputOf("report", recording.toString(), "--format", "html"))
        .containsPattern(unsent);

    List<FactRecord> planted = new ArrayList<>(History.read(recording).facts());
    planted.removeIf(record ->
        record.fact() instanceof Fact.GatewayFigures figures && figures.classes().isEmpty());
    assertThat(AccountCheck.mismatchIn(planted)).as("without the unsent requests").isPresent();
  }

  @Test
  void restoreSaysWhereDamagedDataIsKept() throws Exception {
    List<CommandRun> runs = run(repairScenarios("restore-needs-sound-state"));
    assertAllHold(runs);
    assertThat(runs.getFirst().output()).contains("kept in before-restore-1; restart n1");
  }

  @Test
  void repairsKeepLastGoodCopy() throws Exception {
    assertAllHold(
        run(
            repairScenarios(
                "wrong-snapshot-spreads",
                "learner-counts-as-copy",
                "dispute-deletes-nothing",
                "needed-copy-stays")));
    assertSentencesAreTrue();
  }

  @Test
  @Tag("slow")
  void everyRepairScenarioHolds() throws Exception {
    try (Stream<Path> files = Files.list(repairFolder())) {
      assertAllHold(run(files.map(Path::toString).sorted().toList()));
    }
    assertSentencesAreTrue();
  }

  @Test
  @Tag("slow")
  void repairScenariosHoldOnPaxos() throws Exception {
    assertAllHold(
        run(
            repairScenarios(
                "wrong-leader-rebuilt-follower",
                "dispute-deletes-nothing",
                "needed-copy-stays",
                "dispute-checksum-ok",
                "recovered-without-vote",
                "repair-waits-for-entries",
                "restore-needs-sound-state",
                "empty-stale-read",
                "restore-resets-switches"),
            "--algorithm",
            "paxos"));
    assertSentencesAreTrue();
  }

  private static Path repairFolder() throws URISyntaxException {
    return Path.of(EveryScenarioPlayedTest.class.getResource("/repair").toURI());
  }

  private static List<String> repairScenarios(String... names) throws URISyntaxException {
    Path files = repairFolder();
    return Stream.of(names).map(name -> files.resolve(name + ".json").toString()).toList();
  }

  /** Scenarios with steps that Paxos does not offer are refused, and leave no recording. */
  @Test
  @Tag("slow")
  void narrationIsAccurateForPaxosRuns() throws IOException {
    run(BuiltInScenarios.NAMES, "--algorithm", "paxos");
    assertSentencesAreTrue();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void narrationIsAccurateForGeneratedRuns(EngineKind engine) throws IOException {
    assumeTrue(CommandSupport.of(engine).unavailableReason().isEmpty(), "etcd is not installed");
    PlanGenerator generator = new PlanGenerator(engine, false, null);
    List<String> files = new ArrayList<>();
    for (long seed = FIRST_DRAWN_SEED; seed < FIRST_DRAWN_SEED + DRAWN; seed++) {
      Path file = folder.resolve("seed-" + seed + ".json");
      files.add(
          Files.writeString(file, generator.generate(seed).toJson("drawn", Map.of())).toString());
    }
    run(files);
    assertSentencesAreTrue();
  }

  /**
   * Five members and their proxies use most of two cores, and would miss the limits for
   * unavailability next to other tests. {@code -Detcd.runs=10} repeats the scenarios.
   */
  @Test
  @Tag("slow")
  @Tag("exclusive")
  void scenariosHoldOnEtcd() throws IOException {
    assumeTrue(
        CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty(), "etcd is not installed");
    for (int round = 0; round < Integer.getInteger("etcd.runs", 1); round++) {
      assertAllHold(
          run(
              List.of(
                  "relentless",
                  "leader-loss",
                  "leader-isolated",
                  "minority-partition",
                  "bridge",
                  "etcd-stale-read"),
              "--engine",
              "etcd"));
      assertOutcomesAddUp();
      assertSentencesAreTrue();
    }
  }

  /** A run that the others kept from reaching a verdict is repeated alone. */
  private static void assertAllHold(List<CommandRun> runs) {
    assertThat(runs)
        .map(run -> run.code() == ExitCode.NOT_KNOWN ? run.again() : run)
        .filteredOn(run -> run.code() != ExitCode.HOLDS)
        .isEmpty();
  }

  private void assertOutcomesAddUp() throws IOException {
    List<String> mismatches = new ArrayList<>();
    for (Path recording : recordings()) {
      AccountCheck.mismatchIn(History.read(recording).facts())
          .ifPresent(mismatch -> mismatches.add(recording.getFileName() + ": " + mismatch));
    }
    assertThat(mismatches).isEmpty();
  }

  private List<Path> recordings() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> recordings = files.filter(file -> file.toString().endsWith(".lifeboat")).toList();
      assertThat(recordings).isNotEmpty();
      return recordings;
    }
  }

  private void assertSentencesAreTrue() throws IOException {
    List<String> untrue = new ArrayList<>();
    for (Path recording : recordings()) {
      assertThat(ChecksumCheck.untrueIn(History.read(recording).facts(), ReplicaChecksum::of))
          .as("the checksums of %s", recording.getFileName())
          .isEmpty();
      SentenceCheck.untrueIn(recording)
          .forEach(claim -> untrue.add(recording.getFileName() + ": " + claim));
    }
    assertThat(untrue).isEmpty();
  }

  private List<CommandRun> run(List<String> scenarios, String... options) {
    // Fifteen etcd processes on two cores would miss the scenarios' limits for unavailability.
    int together = List.of(options).contains("etcd") ? 1 : TOGETHER;
    List<CompletableFuture<CommandRun>> runs;
    try (ExecutorService pool = Executors.newFixedThreadPool(together)) {
      runs =
          scenarios.stream()
              .map(name -> CompletableFuture.supplyAsync(() -> run(name, options), pool))
              .toList();
    }
    return runs.stream().map(CompletableFuture::join).toList();
  }

  private CommandRun run(String scenario, String... options) {
    Path recording = folder.resolve(Path.of(scenario).getFileName() + ".lifeboat");
    return CommandRun.of(
        Stream.concat(
                Stream.of("run", scenario, "--seed", "29", "--history", recording.toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }
}
