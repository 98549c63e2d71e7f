package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.ComparisonReader;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.History;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.instructor.CheckpointStore;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Everything that a released version has stored opens, whole. */
@Timeout(300)
@ExtendWith(OpenFileRules.class)
@Tag("integration")
@Tag("smoke")
class ReleasedFilesTest {
  @TempDir Path directory;
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void unpack() throws IOException {
    Released.unpack(directory);
  }

  private int execute(String... arguments) {
    PrintWriter printer = new PrintWriter(out, true);
    return new LifeboatCommand(
            options -> 7, EmbeddedCluster::new, RunLimits.DEFAULT, new Terminal(printer, printer))
        .execute(List.of(arguments));
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  @Test
  void nodeFilesAndBackupsAreIntact() {
    assertThat(execute("--lang", "en", "scrub", file("data"))).isZero();
    assertThat(out.toString()).contains("3 nodes are intact (3 checked).");
    assertThat(execute("--lang", "en", "backup", "verify", file("data"))).isZero();
    assertThat(out.toString()).contains("intact; 100 keys at index 1157");
  }

  @Test
  void clusterResumesFromReleasedData() throws Exception {
    Queue<Fact> facts = new ConcurrentLinkedQueue<>();
    CompletableFuture<Fact.LeaderReady> ready = new CompletableFuture<>();
    ClusterConfig config =
        ClusterConfig.defaults(1)
            .withSize(3)
            .withDataDirectory(directory.resolve("data"))
            .withWorkload(WorkloadSettings.DEFAULT.withEnabled(false));
    try (EmbeddedCluster cluster = new EmbeddedCluster(config)) {
      cluster.subscribe(record -> {
        facts.add(record.fact());
        if (record.fact() instanceof Fact.LeaderReady leader) {
          ready.complete(leader);
        }
      });
      cluster.start().toCompletableFuture().get(60, TimeUnit.SECONDS);
      assertThat(ready.get(60, TimeUnit.SECONDS).index()).isGreaterThan(1_640);
    }
    assertThat(facts)
        .filteredOn(Fact.NodeStarted.class::isInstance)
        .hasSize(3)
        .allSatisfy(fact -> assertThat(((Fact.NodeStarted) fact).lastLogIndex()).isEqualTo(1_640));
    assertThat(facts).noneMatch(Fact.NodeQuarantined.class::isInstance);
  }

  @Test
  void recordingsAreListedReadAndScored() throws IOException {
    History history = History.read(directory.resolve("run.lifeboat"));
    assertThat(history.facts()).hasSize(606);
    assertThat(history.isComplete()).isTrue();

    assertThat(execute("--lang", "en", "score", file("drill-not-what-he-wrote.lifeboat"))).isZero();
    assertThat(out.toString()).containsPattern("Score +80 +of 80");

    String folder = file("user/data/lifeboat/recordings");
    assertThat(execute("--lang", "en", "recordings", "--folder", folder)).isZero();
    assertThat(out.toString())
        .containsPattern("2026-12-18_02-16-28_5\\.lifeboat .* 1 +1\\.0 MB +complete");
  }

  @Test
  void scenariosAndReportsAreRead() throws Exception {
    assertThat(execute("--lang", "en", "run", "--check", file("leader.json"))).isZero();
    assertThat(ComparisonReader.parse(Files.readString(directory.resolve("compare.json"))).runs())
        .isNotEmpty();
  }

  @Test
  void loadsReleasedUserFiles() throws IOException {
    Path config = directory.resolve("user/config/lifeboat");
    Path data = directory.resolve("user/data/lifeboat");

    PreferencesStore.LoadResult preferences =
        new PreferencesStore(config.resolve("preferences.json")).load(Locale.CHINESE);
    assertThat(preferences.problem()).isNull();
    assertThat(preferences.preferences().window()).isNotNull();

    DrillHistory.LoadResult drills = new DrillHistory(data.resolve("drill-history.jsonl")).load();
    assertThat(drills.done()).hasSize(2);
    assertThat(drills.unreadable()).isZero();
    assertThat(new DrillFiles(data.resolve("drills")).all()).hasSize(1);

    CheckpointStore checkpoints = new CheckpointStore(data.resolve("initial-conditions"));
    assertThat(checkpoints.list().unreadable()).isEmpty();
    ClusterCheckpoint checkpoint = checkpoints.list().conditions().getFirst();
    Path restored = directory.resolve("restored");
    checkpoints.restore(checkpoint, restored);
    assertThat(restored.resolve("n5")).isNotEmptyDirectory();
  }
}
