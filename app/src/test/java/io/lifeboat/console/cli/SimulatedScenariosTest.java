package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.OpenFileRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios hold in simulated time, and the console says nothing false about them. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class SimulatedScenariosTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  static List<String> shipped() {
    return TestScenarios.shipped(Placement.THREADS);
  }

  static List<String> shippedForPaxos() {
    return TestScenarios.shippedForPaxos(Placement.THREADS);
  }

  static List<String> repairs() throws IOException, BadScenarioException {
    return TestScenarios.repairs(Placement.THREADS);
  }

  static Stream<Arguments> generated() {
    return Stream.of(EngineKind.ATOMIX, EngineKind.PAXOS)
        .flatMap(
            engine -> TestScenarios.generatorSeeds().mapToObj(seed -> Arguments.of(engine, seed)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unfinished-removals-guarded",
        "unknown-candidate-guarded",
        "copied-damage-guarded"
      })
  void guardsHoldAgainstMixedFaults(String name) throws IOException {
    play(name).assertHoldsAndIsReportedAccurately();
  }

  @ParameterizedTest
  @MethodSource("shipped")
  @Tag("slow")
  void shippedScenarioHolds(String name) throws IOException {
    play(name).assertHoldsAndIsReportedAccurately();
  }

  @Test
  void unsentRequestsAppearInChecksAndReport() throws IOException {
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

    ScenarioPlay play = play(scenario.toString());

    play.assertChecksHold();
    play.assertOutcomesAddUp();
    String unsent = " [1-9][\\d,]{2,} dropped by clients";
    assertThat(play.run().output())
        .containsPattern("% of the requests were served.*\\R.*" + unsent);
    assertThat(CommandRun.outputOf("report", play.recording().toString(), "--format", "html"))
        .containsPattern(unsent);

    List<FactRecord> planted = new ArrayList<>(play.facts());
    planted.removeIf(record ->
        record.fact() instanceof Fact.GatewayFigures figures && figures.classes().isEmpty());
    assertThat(AccountCheck.mismatchIn(planted)).as("without the unsent requests").isPresent();
  }

  @Test
  void restoreSaysWhereDamagedDataIsKept() {
    ScenarioPlay play = play(TestScenarios.repair("restore-needs-sound-state"));

    play.assertChecksHold();
    assertThat(play.run().output()).contains("kept in before-restore-1; restart n1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wrong-snapshot-spreads",
        "learner-counts-as-copy",
        "dispute-deletes-nothing",
        "needed-copy-stays"
      })
  void repairKeepsLastGoodCopy(String name) throws IOException {
    assertRepairHolds(TestScenarios.repair(name));
  }

  @ParameterizedTest
  @MethodSource("repairs")
  @Tag("slow")
  void repairScenarioHolds(String file) throws IOException {
    assertRepairHolds(file);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wrong-leader-rebuilt-follower",
        "dispute-deletes-nothing",
        "needed-copy-stays",
        "dispute-checksum-ok",
        "recovered-without-vote",
        "repair-waits-for-entries",
        "restore-needs-sound-state",
        "empty-stale-read",
        "restore-resets-switches"
      })
  @Tag("slow")
  void repairScenarioHoldsOnPaxos(String name) throws IOException {
    assertRepairHolds(TestScenarios.repair(name), "--algorithm", "paxos");
  }

  @ParameterizedTest
  @MethodSource("shippedForPaxos")
  @Tag("slow")
  void narrationIsAccurateForPaxos(String name) throws IOException {
    play(name, "--algorithm", "paxos").assertNarrationIsAccurate();
  }

  @ParameterizedTest
  @MethodSource("generated")
  @Tag("slow")
  void narrationIsAccurateForGeneratedScenario(EngineKind engine, long seed) throws IOException {
    play(TestScenarios.generate(engine, seed, folder)).assertNarrationIsAccurate();
  }

  private void assertRepairHolds(String file, String... options) throws IOException {
    ScenarioPlay play = play(file, options);

    play.assertChecksHold();
    play.assertNarrationIsAccurate();
  }

  private ScenarioPlay play(String scenario, String... options) {
    return ScenarioPlay.of(scenario, TimeMode.SIMULATED, folder, options);
  }
}
