package io.lifeboat.console.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.cluster.storage.datadir.StoredCluster;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.OpenFileRules;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(OpenFileRules.class)
@Tag("integration")
class DataOptionTest {
  private static final String HIGH_PAXOS = "nodes=3\nalgorithm=paxos\ntolerance=high\n";

  @TempDir Path data;
  private final List<ClusterConfig> opened = new ArrayList<>();
  private final StringWriter printed = new StringWriter();

  @Test
  void consoleTakesNodesAlgorithmAndLevelFromDirectory() throws IOException {
    note(HIGH_PAXOS);

    open();
    open("--tolerance", "high", "--nodes", "3", "--algorithm", "paxos");
    open("--tolerance", "none");

    assertThat(opened)
        .map(DataOptionTest::kind)
        .containsExactly(
            new StoredCluster(3, EngineKind.PAXOS, ToleranceLevel.HIGH, SystemDescription.NONE),
            new StoredCluster(3, EngineKind.PAXOS, ToleranceLevel.HIGH, SystemDescription.NONE),
            new StoredCluster(3, EngineKind.PAXOS, ToleranceLevel.NONE, SystemDescription.NONE));
  }

  @ParameterizedTest
  @CsvSource({"--nodes, 5, cluster of 3 nodes", "--algorithm, raft, a Paxos cluster"})
  void rejectsConflictingOptionBeforeOpeningWindow(String option, String value, String text)
      throws IOException {
    note(HIGH_PAXOS);

    assertThat(open(option, value)).isEqualTo(ExitCode.USAGE);

    assertThat(opened).isEmpty();
    assertThat(printed.toString()).contains(text).hasLineCount(1);
  }

  @Test
  void infersLegacyDirectoryLevelFromHistoryOrKeys() throws IOException {
    note("nodes=3\n");
    open();
    Files.writeString(
        Files.createDirectory(data.resolve("history")).resolve("run-20260101-000000-000.jsonl"),
        "{\"fact\":{\"kind\":\"tolerance-changed\",\"level\":\"LOW\"}}\n");
    open();
    Files.createDirectory(data.resolve("identities"));
    open();

    assertThat(opened)
        .map(ClusterConfig::tolerance)
        .containsExactly(ToleranceLevel.MEDIUM, ToleranceLevel.LOW, ToleranceLevel.HIGH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "nodes=3\n", HIGH_PAXOS})
  void keptDirectoryFlushesUnlessTurnedOff(String stored) throws IOException {
    note(stored);

    open();
    open("--no-flush");

    assertThat(opened).map(ClusterConfig::flushOnCommit).containsExactly(true, false);
    assertThat(NewClusterSettings.temporary(opened.getFirst()).flushOnCommit()).isFalse();
    assertThat(open("--no-flush", "--flush-on-commit")).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void readsEditedPropertiesOrReportsError() throws IOException {
    Path file = note("");
    Files.writeString(file, "\ufeffnodes = 3 \r\ntolerance=High \r\n", StandardCharsets.UTF_16LE);
    open();
    assertThat(kind(opened.getFirst()))
        .isEqualTo(
            new StoredCluster(3, EngineKind.ATOMIX, ToleranceLevel.HIGH, SystemDescription.NONE));

    note("nodes=3\ntolerance=hihg\n");
    assertThat(open()).isEqualTo(ExitCode.USAGE);
    assertThat(printed.toString()).contains("tolerance=hihg");
  }

  @Test
  void runPersistsToleranceLevelForNextRun(@TempDir Path folder) throws IOException {
    String scenario =
        Files.writeString(
                folder.resolve("short.json"),
                """
                {"name": "short", "nodes": 1, "durationMs": 1000, "steps": [],
                 "checks": [{"name": "acknowledged-writes-readable"}, {"name": "linearizable"}]}
                """)
            .toString();

    CommandRun first = CommandRun.of("run", scenario, "--data", "" + data, "--tolerance", "high");
    Path report = folder.resolve("report.json");
    CommandRun second =
        CommandRun.of("run", scenario, "--data", "" + data, "--report", "" + report);

    assertThat(first.code()).as(first.output()).isZero();
    assertThat(second.code()).as(second.output()).isZero();
    assertThat(report).content().containsPattern("\"flushOnCommit\" ?: ?true");
    assertThat(StoredCluster.read(data))
        .contains(
            new StoredCluster(1, EngineKind.ATOMIX, ToleranceLevel.HIGH, SystemDescription.NONE));
  }

  @Test
  void recordingsOfRunDoNotNameItsDirectory(@TempDir Path folder) throws IOException {
    // The value stands for an error message of the system, or for the settings of etcd.
    String scenario =
        Files.writeString(
                folder.resolve("short.json"),
                """
                {"name": "short", "nodes": 1, "durationMs": 1000,
                 "steps": [{"atMs": 0, "do": "client-write", "key": "k", "value": %s}],
                 "checks": [{"name": "one-leader-per-term"}]}
                """
                    .formatted(JsonMappers.ONE_LINE.writeValueAsString(data.toRealPath() + "")))
            .toString();
    Path asked = folder.resolve("asked.jsonl");

    CommandRun run =
        CommandRun.of("run", scenario, "--data", "" + data.toRealPath(), "--history", "" + asked);

    assertThat(run.code()).as(run.output()).isZero();
    try (Stream<Path> kept = Files.list(data.resolve("history"))) {
      assertThat(Stream.concat(kept, Stream.of(asked)))
          .hasSize(2)
          .allSatisfy(file ->
              assertThat(file)
                  .content(UTF_8)
                  .contains("‹data›")
                  .doesNotContain("" + data.getFileName()));
    }
  }

  private static StoredCluster kind(ClusterConfig config) {
    return new StoredCluster(config.size(), config.engine(), config.tolerance(), config.system());
  }

  private Path note(String text) throws IOException {
    return Files.writeString(data.resolve("lifeboat-cluster.properties"), text);
  }

  private int open(String... options) {
    PrintWriter printer = new PrintWriter(printed, true);
    return new LifeboatCommand(
            console -> {
              opened.add(console.cluster());
              return 0;
            },
            EmbeddedCluster::new,
            RunLimits.DEFAULT,
            new Terminal(printer, printer))
        .execute(
            Stream.concat(Stream.of("--lang", "en", "--data", "" + data), Stream.of(options))
                .toList());
  }
}
