package io.lifeboat.console.cli;

import static io.lifeboat.console.cli.CommandRun.outputOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that version a9149d1 has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
@Tag("smoke")
class ThirdReleaseFilesTest {
  @TempDir static Path directory;

  /** Once, because etcd's files take 200 MB. No two tests use the same files. */
  @BeforeAll
  static void unpack() throws IOException {
    Released.unpack("a9149d1", directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"data-atomix", "data-paxos", "data-recovered"})
  void directoryIsIntactAndKeepsItsKeys(String data) {
    outputOf("scrub", file(data));
    outputOf("run", file("read-sample.json"), "--data", file(data));
  }

  /** The sample names its ports, which the cluster of another test can hold for a while. */
  @Test
  void etcdDirectoryKeepsItsKeys() {
    assumeTrue(
        CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty(), "etcd is not installed");
    CommandRun run =
        await("the sample's ports are free")
            .pollInSameThread()
            .atMost(Duration.ofMinutes(4))
            .until(
                () -> CommandRun.of("run", file("read-sample.json"), "--data", file("data-etcd")),
                attempt -> !attempt.output().contains("another program uses the port"));
    assertThat(run.code()).as(run.output()).isZero();
  }

  @Test
  void backupIsIntact() {
    assertThat(outputOf("backup", "verify", file("data-recovered/backups/20261228-092728-i535")))
        .contains("at index 535");
  }

  @Test
  void recordingsAreScored() {
    assertThat(outputOf("score", file("recordings/2026-12-28_08-32-50_176956.lifeboat")))
        .containsPattern("Score +80 +of 80");
    assertThat(outputOf("score", file("recordings/2026-12-28_08-08-15_411195.lifeboat")))
        .containsPattern("Score +60 +of 60");
  }

  @Test
  void classIsScoredAndFileWithoutDrillIsReported() {
    assertThat(outputOf("score", file("class-results")))
        .contains("=1+1 <b>x</b> 张伟", "One recording contains no drill.")
        .containsPattern("67\\D+70");
  }

  @Test
  void classIsListedAndSavedWithDebriefs() throws IOException {
    String name = "class_2026-12-28_08-17-30";
    Path folder = Files.createDirectories(directory.resolve("classes").resolve(name));
    try (Stream<Path> recordings = Files.list(directory.resolve("class-results"))) {
      for (Path recording : recordings.toList()) {
        Files.copy(recording, folder.resolve(recording.getFileName()));
      }
    }
    assertThat(outputOf("classes", "--folder", file("classes")))
        .contains(name, "2026-12-28 08:17")
        .doesNotContain("not ended");

    outputOf("classes", name, "--folder", file("classes"), "--save", file("saved"));

    Path saved = directory.resolve("saved").resolve(name);
    assertThat(saved.resolve("scores.csv")).content(StandardCharsets.UTF_8).contains(",67,70,");
    assertThat(saved.resolve("debriefs").toFile().listFiles())
        .isNotEmpty()
        .anySatisfy(debrief ->
            assertThat(debrief).content(StandardCharsets.UTF_8).containsPattern("67\\D+70"));
    assertThat(outputOf("score", saved.toString())).doesNotContain("debriefs");
  }

  @Test
  void userFilesAreLoaded() throws IOException {
    for (String user : List.of("trainee", "instructor")) {
      PreferencesStore.LoadResult loaded =
          new PreferencesStore(directory.resolve(user + "/preferences.json")).load(Locale.ENGLISH);
      assertThat(loaded.problem()).isNull();
      assertThat(loaded.preferences().decks())
          .containsEntry("centre", user.equals("trainee") ? "cluster" : "class");
    }
    DrillHistory.LoadResult drills =
        new DrillHistory(directory.resolve("trainee/drill-history.jsonl")).load();
    assertThat(drills.done()).hasSize(7);
    assertThat(drills.unreadable()).isZero();
    assertThat(
            outputOf("drill", "check", file("instructor/drills/friday-night-fd0e7c2f.drill.json")))
        .contains("70 points");
  }

  private static String file(String name) {
    return directory.resolve(name).toString();
  }
}
