package io.lifeboat.console.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.RunLimits;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What users expect from any command line. */
class CommandHabitsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"help, --help", "help run, run --help", "help backup list, backup list --help"})
  void helpCommandPrintsTheSameAsTheOption(String command, String option) {
    assertThat(CommandRun.outputOf(command.split(" ")))
        .isEqualTo(CommandRun.outputOf(option.split(" ")));
  }

  @ParameterizedTest
  @CsvSource({"rnu, run", "rnu steady, run", "help rnu, run", "backup lsit, list", "hlep, help"})
  void swappedLettersGetASuggestion(String typed, String meant) {
    CommandRun run = CommandRun.of(typed.split(" "));
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains("did you mean " + meant + "?").hasLineCount(1);
  }

  /** Not even root can write a file with so long a name. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "run steady --report",
        "run steady --history",
        "compare steady --report",
        "check-history none.edn --report"
      })
  void unwritableFileIsRefusedBeforeTheWork(String command) {
    CommandRun run = runWith(command, directory.resolve("x".repeat(300)));
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains("could not be written").hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run steady --data", "class --resume --save", "hunt --out"})
  void unwritableFolderIsRefusedBeforeTheWork(String command) throws IOException {
    CommandRun run = runWith(command, Files.createFile(directory.resolve("plain")).resolve("x"));
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.output()).contains("plain").hasLineCount(1);
  }

  @Test
  void quietContradictsVerbose() {
    assertThat(CommandRun.of("run", "steady", "-q", "--verbose").output())
        .contains("only one of")
        .hasLineCount(1);
  }

  @Test
  @Tag("integration")
  void terminalGetsOneStartupLineAndAPipeGetsAll() throws IOException {
    StringWriter out = new StringWriter();
    PrintWriter printer = new PrintWriter(out, true);
    new LifeboatCommand(
            _ -> 7, EmbeddedCluster::new, RunLimits.DEFAULT, new Terminal(printer, printer, true))
        .execute(List.of("run", scenario(), "--lang", "en"));

    assertThat(out.toString().lines().filter(line -> line.contains(" startup ")))
        .containsExactly("   startup  n1 is the leader, with 1 of 1 nodes running.");
    assertThat(out.toString()).contains(" s  Requested");
    assertThat(CommandRun.outputOf("run", scenario())).contains("startup  n1 joins");
  }

  @Test
  @Tag("integration")
  void quietRunPrintsItsResultsAndItsHistoryIsListed() throws IOException {
    Path data = directory.resolve("data");
    assertThat(CommandRun.outputOf("run", scenario(), "--quiet", "--data", data.toString()))
        .contains("one-leader-per-term")
        .doesNotContain("startup", "Requested", "election timeout");

    Path history = data.resolve("history");
    Files.writeString(history.resolve("other.jsonl"), "{}");
    for (Path folder : List.of(data, history)) {
      assertThat(runWith("recordings --folder", folder).output())
          .containsPattern("run-[0-9-]+\\.jsonl .* complete")
          .contains("are in " + history)
          .doesNotContain("other.jsonl", "deleted");
      assertThat(runWith("report", folder).output()).contains("lifeboat recordings --folder");
    }
  }

  private static CommandRun runWith(String command, Path path) {
    return CommandRun.of(
        Stream.concat(Stream.of(command.split(" ")), Stream.of(path.toString()))
            .toArray(String[]::new));
  }

  private String scenario() throws IOException {
    String text =
        """
        {"name": "short", "nodes": 1, "durationMs": 200, "settleMs": 100,
         "checks": [{"name": "one-leader-per-term"}]}
        """;
    return Files.writeString(directory.resolve("short.json"), text).toString();
  }
}
