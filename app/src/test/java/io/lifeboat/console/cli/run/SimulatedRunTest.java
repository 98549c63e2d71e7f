package io.lifeboat.console.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration")
@Timeout(300)
class SimulatedRunTest {
  @TempDir Path directory;

  private static CommandRun simulate(String command, String... more) {
    return CommandRun.of(
        Stream.concat(Stream.of(command, "--time", "simulated"), Stream.of(more))
            .toArray(String[]::new));
  }

  private String scenario() throws IOException {
    return Files.writeString(
            directory.resolve("short.json"),
            """
            {"name": "short", "nodes": 3, "durationMs": 2000,
             "steps": [{"atMs": 100, "do": "kill", "target": "leader"}],
             "checks": [{"name": "digests-agree"}]}
            """)
        .toString();
  }

  @Test
  void seedGivesSameRecordingAndReportThatSayTimeWasSimulated() throws IOException {
    for (String name : List.of("a", "b")) {
      CommandRun run =
          simulate(
              "run",
              scenario(),
              "--seed",
              "3",
              "--history",
              directory.resolve(name + ".jsonl").toString(),
              "--report",
              directory.resolve(name + ".json").toString());
      assertThat(run.code()).as(run.output()).isZero();
      assertThat(run.output()).contains("Time is simulated", "The same command with --seed 3");
    }

    assertThat(factsOf("a.jsonl"))
        .isEqualTo(factsOf("b.jsonl"))
        .last()
        .asString()
        .contains("closed");
    assertThat(directory.resolve("a.json"))
        .hasSameTextualContentAs(directory.resolve("b.json"))
        .content()
        .contains("\"time\": \"simulated\"");
    Path page = directory.resolve("page.html");
    assertThat(
            CommandRun.of(
                    "report", directory.resolve("a.jsonl").toString(), "--out", page.toString())
                .code())
        .isZero();
    assertThat(page).content().contains("Time was simulated");
  }

  private List<String> factsOf(String file) throws IOException {
    return Files.readAllLines(directory.resolve(file)).stream().skip(1).toList();
  }

  @Test
  void comparisonRepeatsAndSaysTimeIsSimulated() throws IOException {
    CommandRun first = simulate("compare", scenario(), "--algorithms", "raft,paxos", "--seed", "3");

    assertThat(first.code()).as(first.output()).isZero();
    assertThat(first.output())
        .contains("Time is simulated")
        .isEqualTo(
            simulate("compare", scenario(), "--algorithms", "raft,paxos", "--seed", "3").output());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run|steady --processes|separate processes",
        "run|out-of-memory|separate processes",
        "run|etcd-stale-read|separate program",
        "compare|steady --processes|separate processes",
        "hunt|--processes|separate processes",
        "hunt|--engine etcd|separate program"
      })
  void refusesWithReason(String command, String arguments, String reason) {
    CommandRun run = simulate(command, arguments.split(" ", -1));

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains("time cannot be simulated", reason).hasLineCount(1);
  }

  @Test
  void refusesKeptDirectoryBeforeCreatingIt() {
    Path data = directory.resolve("data");

    CommandRun run = simulate("run", "steady", "--data", data.toString());

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains("data directory");
    assertThat(data).doesNotExist();
  }
}
