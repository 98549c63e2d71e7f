package io.lifeboat.console.cli;

import static io.lifeboat.console.cli.CommandRun.outputOf;
import static io.lifeboat.console.cli.StoredKeys.assertHolds;
import static io.lifeboat.console.cli.StoredKeys.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What version 1.3.0 (6daa0f3) has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class SeventhReleaseFilesTest {
  @TempDir static Path directory;

  @BeforeAll
  static void unpack() throws IOException {
    Released.unpack("6daa0f3", directory);
  }

  @ParameterizedTest
  @CsvSource({"mixed-etcd-8913, 65", "the-new-policy, 100"})
  void drillKeepsItsScore(String name, int points) {
    assertThat(outputOf("score", file(name + ".lifeboat.gz")))
        .containsPattern("Score +" + points + " +of " + points)
        .contains("Passed.");
  }

  @Test
  void directoryKeepsItsKeysAndItsBackup() throws IOException {
    String data = file("served-data");
    assertThat(outputOf("scrub", data)).contains("3 nodes are intact");
    assertThat(outputOf("backup", "verify", data)).contains("103", "523");
    assertHolds(data, read("price", "100"), read("座位/A12", "sold"));
  }

  @Test
  void hazardsAreReportedAsTheirFaults() {
    outputOf("report", file("hazards.lifeboat.gz"), "--out", file("report.json"));
    JsonNode report = JsonMapper.shared().readTree(Path.of(file("report.json")));

    assertThat(report.findValue("facts").asInt()).isEqualTo(1813);
    assertThat(report.get("commands").toString())
        .contains(
            "skew n2’s clock by 60 s", "a stranger connect to n3", "replace n4’s key", "kill");
  }

  @Test
  void filesFromTheManualHaveNoError() {
    assertThat(outputOf("check", file("tickets.talk.json"))).contains("9 parts");
    assertThat(outputOf("check", file("billing.drill.json"))).contains("4 tasks", "65 points");
  }

  private static String file(String name) {
    return directory.resolve(name).toString();
  }
}
