package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.scenario.ShippedScenarios;
import io.lifeboat.console.cli.common.ExitCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The shipped scenarios hold on a real cluster. */
@Timeout(3_600)
class EveryScenarioPlayedTest {
  private static final int TOGETHER = 3;

  @Test
  void guardsHoldAgainstMixedFaults() {
    assertAllHold(
        List.of(
            "unfinished-removals-guarded", "unknown-candidate-guarded", "copied-damage-guarded"));
  }

  @Test
  @Tag("slow")
  void everyScenarioHolds() {
    assertAllHold(ShippedScenarios.NAMES);
  }

  /** A run that the others kept from reaching a verdict is repeated alone. */
  private static void assertAllHold(List<String> scenarios) {
    List<CompletableFuture<CommandRun>> runs;
    try (ExecutorService pool = Executors.newFixedThreadPool(TOGETHER)) {
      runs =
          scenarios.stream()
              .map(
                  scenario ->
                      CompletableFuture.supplyAsync(
                          () -> CommandRun.of("run", scenario, "--seed", "29"), pool))
              .toList();
    }
    List<CommandRun> ended =
        runs.stream()
            .map(CompletableFuture::join)
            .map(run -> run.code() == ExitCode.NOT_KNOWN ? run.again() : run)
            .toList();

    assertThat(ended.stream().filter(run -> run.code() != ExitCode.HOLDS)).isEmpty();
  }
}
