package io.lifeboat.console.cli;

import static io.lifeboat.console.cli.CommandRun.outputOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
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

/** What version 1.0.0 (c609389) has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
@Tag("smoke")
class FourthReleaseFilesTest {
  private static final String CLASS = "class_2027-01-02_03-20-51";

  @TempDir static Path directory;

  @BeforeAll
  static void unpack() throws IOException {
    Released.unpack("c609389", directory);
  }

  @ParameterizedTest
  @CsvSource({"data-atomix, 131, 197, 63", "data-paxos, 352, 163, 34"})
  void directoryKeepsItsKeysBackupAndReplacedCopy(
      String name, int keptRecords, int backupIndex, int keyIndex) {
    String data = cluster(name);

    assertThat(outputOf("scrub", data)).contains("3 nodes are intact");
    assertThat(outputOf("backup", "verify", data)).contains("31 keys at index " + backupIndex);
    assertThat(outputOf("run", cluster("read-sample.json"), "--data", data))
        .contains("“c609389” (index " + keyIndex + ")");
    assertThat(outputOf("scrub", cluster(name + "/replaced/1-n2")))
        .contains(keptRecords + " records");
  }

  @Test
  void backupIsRestored() {
    String backup = cluster("data-atomix/backups/20270102-030907-i197");

    assertThat(outputOf("restore", backup, "--data", cluster("new"), "--nodes", "3"))
        .contains("31 keys");
    assertThat(outputOf("run", cluster("read-sample.json"), "--data", cluster("new")))
        .contains("“c609389”");
  }

  @Test
  void recordingOfOverloadIsCheckedAndReported() {
    String recording = cluster("overload-damage.lifeboat");
    assertThat(outputOf("check-history", recording)).contains("2,726 operations on 101 keys");

    outputOf("report", recording, "--format", "json", "--out", cluster("report.json"));

    JsonNode report = JsonMapper.shared().readTree(Path.of(cluster("report.json")));
    assertThat(report.findValue("facts").asInt()).isEqualTo(2078);
    assertThat(report.findValue("acknowledged").asInt()).isEqualTo(2867);
    assertThat(report.findValue("refused").asInt()).isEqualTo(1618);
    assertThat(report.get("alarms")).hasSize(3);
    assertThat(report.get("repairs")).hasSize(1);
    assertThat(report.get("commands")).hasSize(6);
    assertThat(report.get("failovers")).isEmpty();
  }

  @Test
  void handWrittenFilesPassTheirChecks() {
    assertThat(outputOf("run", cluster("overload-damage.json"), "--check"))
        .contains("4 steps, 3 checks");
    assertThat(outputOf("policy", "check", cluster("mine.lua"))).contains("cfa2ab9b78c8");
    assertThat(outputOf("policy", "check", cluster("mine.py"))).contains("4b3db5f34981");
    assertThat(outputOf("present", "--list", cluster("demo.json"))).contains("Friday deploy");
    assertThat(outputOf("drill", "check", training("patch-night.drill.json")))
        .contains("3 tasks, 60 points");
  }

  @ParameterizedTest
  @CsvSource({"etcd-lost-quorum, 60, 38.7", "after-the-renewal, 70, 1.0"})
  void drillKeepsItsScore(String drill, int points, String secondsWithoutService) {
    assertThat(outputOf("score", training("recordings/" + drill + ".lifeboat")))
        .containsPattern("Score +" + points + " +of " + points)
        .contains("Passed.", "Clients without service: " + secondsWithoutService + " s");
  }

  @Test
  void storedClassIsListedAndSavedAgain() {
    String classes = training("user/data/lifeboat/classes");
    assertThat(outputOf("classes", "--folder", classes))
        .contains(CLASS, "1 trainee · 2 recordings");

    outputOf("classes", CLASS, "--folder", classes, "--save", training("again"));

    assertThat(Path.of(training("again"), CLASS, "scores.csv"))
        .content(StandardCharsets.UTF_8)
        .containsPattern("\\D60\\D60\\D")
        .containsPattern("\\D51\\D70\\D");
    assertThat(outputOf("score", training("class-results/" + CLASS))).contains("60/60", "51/70");
  }

  @Test
  void killingHealthyLeaderKeepsItsPointsButFails() throws IOException {
    Path recording =
        Path.of(training("class-results"), CLASS, "01-trainee-1_2_after-the-renewal.lifeboat");
    DrillScore score = RecordedScore.of(recording).score().orElseThrow();

    assertThat(score.points()).isEqualTo(51);
    assertThat(Messages.strict(Language.ENGLISH).format(DrillFormatter.verdict(score)))
        .isEqualTo("Not passed: “Kill n1” caused a needless outage of 12.8 s.");
  }

  @Test
  void auditLogIsIntact() {
    String log = "user/data/lifeboat/audit/audit-20270102-033352-18004437777259267342.jsonl";

    assertThat(outputOf("audit", "verify", training(log)))
        .contains("all 40 lines are intact", "3488928952f504e3");
  }

  @ParameterizedTest
  @CsvSource({"user, 11", "trainee, 2"})
  void preferencesAndDrillHistoryAreLoaded(String user, int drills) throws IOException {
    Path home = Path.of(training(user));

    assertThat(
            new PreferencesStore(home.resolve("config/lifeboat/preferences.json"))
                .load(Locale.ENGLISH)
                .problem())
        .isNull();
    assertThat(new DrillHistory(home.resolve("data/lifeboat/drill-history.jsonl")).load().done())
        .hasSize(drills);
  }

  private static String cluster(String name) {
    return directory.resolve("cluster").resolve(name).toString();
  }

  private static String training(String name) {
    return directory.resolve("training").resolve(name).toString();
  }
}
