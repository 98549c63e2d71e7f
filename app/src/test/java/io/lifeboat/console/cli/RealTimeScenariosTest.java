package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.NeedsTiming;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.training.ConcurrentPlays;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scenarios on the machine's clock: those on threads to check the simulation, and all others. */
@Timeout(3_600)
@ExtendWith(OpenFileRules.class)
@Tag("slow")
class RealTimeScenariosTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  static List<String> shippedOnProcesses() {
    return TestScenarios.shipped(Placement.PROCESSES);
  }

  static List<String> shippedForPaxosOnProcesses() {
    return TestScenarios.shippedForPaxos(Placement.PROCESSES);
  }

  static List<String> repairsOnProcesses() throws IOException, BadScenarioException {
    return TestScenarios.repairs(Placement.PROCESSES);
  }

  /** {@code -Detcd.runs=10} repeats the scenarios. */
  static Stream<String> shippedForEtcd() {
    return IntStream.range(0, Integer.getInteger("etcd.runs", 1))
        .boxed()
        .flatMap(_ ->
            Stream.of(
                "relentless",
                "leader-loss",
                "leader-isolated",
                "minority-partition",
                "bridge",
                "etcd-stale-read"));
  }

  /** {@code -Dscenarios='leader-.*'} selects scenarios. */
  @TestFactory
  Stream<DynamicTest> checksHaveSameVerdictsInRealAndSimulatedTime() {
    List<String> names =
        TestScenarios.shipped(Placement.THREADS).stream()
            .filter(name -> name.matches(System.getProperty("scenarios", ".*")))
            .toList();
    Map<String, CompletableFuture<ScenarioPlay>> plays;
    // All real runs end first, so that no simulation takes a core from them.
    try (ExecutorService pool = Executors.newFixedThreadPool(ConcurrentPlays.USUAL)) {
      plays =
          names.stream()
              .collect(
                  Collectors.toMap(
                      name -> name, name -> CompletableFuture.supplyAsync(() -> play(name), pool)));
    }
    return names.stream()
        .map(name -> dynamicTest(name, () -> compare(name, plays.get(name).join())));
  }

  private void compare(String name, ScenarioPlay first) throws IOException {
    // A run that the others kept from reaching a verdict is repeated alone.
    ScenarioPlay real = first.run().code() == ExitCode.NOT_KNOWN ? play(name) : first;
    ScenarioPlay simulated = ScenarioPlay.of(name, TimeMode.SIMULATED, folder);

    assertThat(real.verdicts())
        .as(real.run().output())
        .isNotEmpty()
        .isEqualTo(simulated.verdicts());
    real.assertHoldsAndIsReportedAccurately();
  }

  @ParameterizedTest
  @MethodSource("shippedOnProcesses")
  @NeedsTiming
  void shippedScenarioHoldsOnProcesses(String name) throws IOException {
    play(name).assertHoldsAndIsReportedAccurately();
  }

  @ParameterizedTest
  @MethodSource("shippedForPaxosOnProcesses")
  @NeedsTiming
  void narrationIsAccurateForPaxosOnProcesses(String name) throws IOException {
    play(name, "--algorithm", "paxos").assertNarrationIsAccurate();
  }

  @ParameterizedTest
  @MethodSource("repairsOnProcesses")
  @NeedsTiming
  void repairScenarioHoldsOnProcesses(String file) throws IOException {
    ScenarioPlay play = play(file);

    play.assertChecksHold();
    play.assertNarrationIsAccurate();
  }

  /**
   * Five members and their proxies use most of two cores, and would miss the limits for
   * unavailability next to other tests.
   */
  @ParameterizedTest
  @MethodSource("shippedForEtcd")
  @Tag("exclusive")
  @NeedsTiming
  void shippedScenarioHoldsOnEtcd(String name) throws IOException {
    assumeEtcd();
    play(name, "--engine", "etcd").assertHoldsAndIsReportedAccurately();
  }

  @TestFactory
  Stream<DynamicTest> narrationIsAccurateForGeneratedScenarioOnEtcd() {
    assumeEtcd();
    try (ConcurrentPlays plays = new ConcurrentPlays(ConcurrentPlays.USUAL)) {
      TestScenarios.generatorSeeds()
          .forEach(seed ->
              plays.start(
                  "seed " + seed,
                  () ->
                      play(TestScenarios.generate(EngineKind.ETCD, seed, folder))
                          .assertNarrationIsAccurate()));
      return plays.tests().stream();
    }
  }

  private static void assumeEtcd() {
    assumeTrue(
        CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty(), "etcd is not installed");
  }

  private ScenarioPlay play(String scenario, String... options) {
    return ScenarioPlay.of(scenario, TimeMode.REAL, folder, options);
  }
}
