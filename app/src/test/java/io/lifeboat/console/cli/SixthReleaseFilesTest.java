package io.lifeboat.console.cli;

import static io.lifeboat.console.cli.CommandRun.outputOf;
import static io.lifeboat.console.cli.StoredKeys.assertHolds;
import static io.lifeboat.console.cli.StoredKeys.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What version 1.2.0 (668cae9) has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class SixthReleaseFilesTest {
  @TempDir static Path directory;

  @BeforeAll
  static void unpack() throws IOException {
    Released.unpack("668cae9", directory);
  }

  @ParameterizedTest
  @CsvSource({
    "the-leader-dies, 70",
    "the-campaign, 60",
    "on-call-etcd-seed-101, 95",
    "etcd-upgrade-seed-7, 100"
  })
  void drillKeepsItsScore(String name, int points) {
    assertThat(outputOf("score", file(name + ".lifeboat.gz")))
        .containsPattern("Score +" + points + " +of " + points)
        .contains("Passed.");
  }

  @Test
  void directoryKeepsItsKeysAndItsBackup() throws IOException {
    String data = file("served-data");
    assertThat(outputOf("scrub", data)).contains("3 nodes are intact");
    assertThat(outputOf("backup", "verify", data)).contains("82", "175");
    assertHolds(data, read("price", "100"), read("lock", "ada"), read("large", "x".repeat(60_000)));
  }

  @Test
  void resultsAreLoaded() {
    Path results = directory.resolve("home/data/lifeboat/drill-history.jsonl");
    assertThat(new DrillHistory(results).load().done()).hasSize(4);
  }

  private static String file(String name) {
    return directory.resolve(name).toString();
  }
}
