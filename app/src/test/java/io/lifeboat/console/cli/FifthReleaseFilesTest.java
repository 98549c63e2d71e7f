package io.lifeboat.console.cli;

import static io.lifeboat.console.cli.CommandRun.outputOf;
import static io.lifeboat.console.cli.StoredKeys.assertHolds;
import static io.lifeboat.console.cli.StoredKeys.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.recovery.backup.BackupFolder;
import io.lifeboat.cluster.storage.keyvalue.StoreQuota;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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

/** What version 1.1.0 (55927ab) has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
class FifthReleaseFilesTest {
  @TempDir static Path directory;

  @BeforeAll
  static void unpack() throws IOException {
    Released.unpack("55927ab", directory);
  }

  @Test
  void directoryKeepsTheKeysOfItsUser() throws IOException {
    assertThat(outputOf("scrub", file("served-data"))).contains("3 nodes are intact");
    assertHolds(
        file("served-data"),
        read("price", "100"),
        read("greeting", "救生艇 ü"),
        read("shop/orders", "{\"orders\":5120}"),
        read("gone", null));
  }

  /**
   * Each directory has one node and 400 values of the largest size, 25 MiB in all. The replicas can
   * fill the heap, and next to other tests a full garbage collection outlasts the wait for a read.
   */
  @ParameterizedTest
  @CsvSource({"data-raft, 65465", "data-paxos, 65529"})
  @Tag("slow")
  @Tag("exclusive")
  void largestValuesBeyondTheQuotaAreOpenedAndRestored(String name, int size, @TempDir Path large)
      throws IOException {
    assertThat(StoreQuota.of(Runtime.getRuntime().maxMemory(), 1).bytes()).isLessThan(25 << 20);
    Path data = Released.unpack("55927ab-large", large).resolve(name);
    Path backups = data.resolve("backups");
    String backup = backups.resolve(BackupFolder.list(backups).getFirst()).toString();
    String restored = large.resolve("restored").toString();

    assertThat(outputOf("restore", backup, "--data", restored, "--nodes", "3"))
        .containsPattern("44[56] keys");

    for (String each : List.of(data.toString(), restored)) {
      assertHolds(each, read("item100", "x".repeat(size)), read("item499", "x".repeat(size)));
    }
  }

  @Test
  void compressedRecordingOfRetriesIsCheckedAndReported() {
    String recording = file("retry-storm.lifeboat.gz");
    assertThat(outputOf("check-history", recording)).contains("7,642 operations on 500 keys");
    outputOf("report", recording, "--out", file("report.json"));
    JsonNode report = JsonMapper.shared().readTree(Path.of(file("report.json")));
    assertThat(report.findValue("facts").asInt()).isEqualTo(2974);
    JsonNode counts = report.findValue("requests").at("/all/counts");
    assertThat(Stream.of("due", "served", "refused", "notKnown").map(it -> counts.get(it).asInt()))
        .containsExactly(7881, 3575, 1909, 2397);
    assertThat(report.get("alarms")).hasSize(5);
    assertThat(report.get("commands")).hasSize(6);
    assertThat(report.get("failovers")).hasSize(1);
  }

  @Test
  void onCallKeepsItsScore() {
    assertThat(outputOf("score", file("on-call.lifeboat.gz")))
        .containsPattern("Score +50 +of 50")
        .contains("Passed.", "The clock was paused for 47 s");
  }

  @Test
  void resultsAndCommentedScenarioAreLoaded() throws IOException {
    assertThat(
            new DrillHistory(Path.of(file("home/data/lifeboat/drill-history.jsonl"))).load().done())
        .hasSize(11);
    assertThat(outputOf("check", file("commented-scenario.json"))).contains("3 steps, 2 checks");
  }

  private static String file(String name) {
    return directory.resolve(name).toString();
  }
}
