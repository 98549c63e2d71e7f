package io.lifeboat.console.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.cli.ConsoleCommandTest;
import io.lifeboat.console.cli.common.ConsoleOptions;
import io.lifeboat.console.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(300)
class DrillCommandTest extends ConsoleCommandTest {
  private Path record(DrillRun run) throws IOException {
    Path file = directory.resolve("drill.jsonl");
    try (HistoryWriter writer = HistoryWriter.open(file, 10_000_000, UnaryOperator.identity())) {
      run.records().forEach(writer::onFact);
    }
    return file;
  }

  @Test
  void instructOpensExerciseWithOrWithoutDrill() {
    assertThat(execute("instruct", "--seed", "8", "--theme", "dark", "--lang", "en"))
        .isEqualTo(OPENED);
    assertThat(opened.getLast().start()).isInstanceOf(ConsoleOptions.Exercise.class);
    assertThat(opened.getLast().drill()).isNull();
    assertThat(opened.getLast().cluster().seed()).isEqualTo(8);
    assertThat(opened.getLast().theme()).isEqualTo(ConsoleOptions.ThemeChoice.DARK);

    assertThat(execute("instruct", "the-storm", "--seed", "9")).isEqualTo(OPENED);
    assertThat(opened.getLast().start()).isInstanceOf(ConsoleOptions.Exercise.class);
    assertThat(opened.getLast().drill().drill().id()).isEqualTo("the-storm");
    assertThat(opened.getLast().drill().seed()).isEqualTo(9);

    assertThat(execute("drill", "the-storm")).isEqualTo(OPENED);
    assertThat(opened.getLast().start())
        .as("for one person")
        .isInstanceOf(ConsoleOptions.DrillChoice.class);

    assertThat(execute("instruct", "nope", "--lang", "en")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("no file or drill named nope");
  }

  @Test
  void onCallPrintsSeedThatRepeatsTheCase() {
    assertThat(execute("drill", "on-call")).isEqualTo(OPENED);
    String seed = String.valueOf(opened.getFirst().drill().seed());
    assertThat(out.toString()).contains("on-call --seed " + seed);

    assertThat(execute("drill", "on-call", "--seed", seed)).isEqualTo(OPENED);
    assertThat(opened.getLast().drill().drill().text())
        .isEqualTo(opened.getFirst().drill().drill().text());
  }

  @Test
  void mixedCaseRunsOnAnyEngineAndOnlyOnCall() {
    assertThat(execute("drill", "on-call", "--mixed", "--engine", "paxos")).isEqualTo(OPENED);
    long seed = opened.getFirst().drill().seed();
    assertThat(out.toString()).contains("on-call --seed " + seed + " --engine paxos --mixed");
    assertThat(opened.getFirst().drill().drill().id()).isEqualTo("on-call-mixed-paxos-" + seed);

    assertThat(execute("drill", "thunderstorm", "--mixed")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString()).contains("on-call --mixed");
  }

  @Test
  void listsAllDrillsWithGrade() {
    assertThat(execute("drills", "--lang", "en")).isZero();
    assertThat(out.toString().lines())
        .contains("the-leader-dies · Respond to your first alarm (basic, 3 nodes, at most 3 min)");
    BuiltInDrills.NAMES.forEach(name -> assertThat(out.toString()).contains(name + " · "));
    assertThat(out.toString())
        .containsSubsequence(
            "1. First response",
            "whatever-it-is",
            "2. Degradation",
            "left-on",
            "3. Finding the cause",
            "now-and-then");
  }

  @Test
  void listsDrillsInChinese() {
    assertThat(execute("drills", "--lang", "zh")).isZero();
    assertThat(out.toString()).contains("the-leader-dies · 处理第一个告警 (基础，3 个节点");
  }

  @Test
  void openLaunchesDrillFileOrPlainConsole() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.drill.json"), DrillRun.text());
    assertThat(execute("open", file.toString())).isEqualTo(OPENED);
    assertThat(opened.getFirst().drill().drill().id()).isEqualTo("the-leader-dies");
    assertThat(execute("open")).isEqualTo(OPENED);
    assertThat(opened.getLast().drill()).isNull();
    assertThat(opened.getLast().start()).isEqualTo(new ConsoleOptions.OwnCluster(true));
    Files.writeString(file, "{}");
    assertThat(execute("open", file.toString(), "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("mine.drill.json:1:");
  }

  @Test
  void checkAcceptsValidFile() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.json"), DrillRun.text());
    assertThat(execute("drill", "check", file.toString(), "--lang", "en")).isZero();
    assertThat(out.toString())
        .isEqualTo(
            file
                + ": drill “the-leader-dies”, basic, 5 tasks, 70 points: no errors found."
                + System.lineSeparator());
  }

  @Test
  void reportsErrorWithLineAndColumn() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("mine.json"), DrillRun.text().replace("\"basic\"", "\"easy\""));
    assertThat(execute("drill", "check", file.toString())).isEqualTo(2);
    assertThat(err.toString())
        .startsWith(file + ":3:12: unknown word \"easy\" for \"grade\"")
        .doesNotContain("Exception");
  }

  @Test
  void opensConsoleWithDrillCluster() {
    assertThat(execute("drill", "the-campaign", "--seed", "5", "--lang", "zh")).isEqualTo(OPENED);
    ConsoleOptions options = opened.getFirst();
    assertThat(options.drill().drill().id()).isEqualTo("the-campaign");
    assertThat(options.drill().seed()).isEqualTo(5);
    assertThat(options.cluster().size()).isEqualTo(3);
    assertThat(options.cluster().seed()).isEqualTo(5);
    assertThat(options.language()).isEqualTo(Language.CHINESE);
  }

  @Test
  void opensDrillFromFile() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.json"), DrillRun.text());
    assertThat(execute("drill", file.toString())).isEqualTo(OPENED);
    assertThat(opened.getFirst().drill().drill().id()).isEqualTo("the-leader-dies");
  }

  @Test
  void rejectsMissingOrUnknownDrillName() {
    assertThat(execute("drill", "--lang", "en")).isEqualTo(2);
    assertThat(execute("drill", "the-ledger-dies", "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("There is no file or drill named the-ledger-dies.");
    assertThat(opened).isEmpty();
  }

  @Test
  void suggestsOnCallLikeAnyDrill() {
    assertThat(execute("drill", "oncall", "--lang", "en")).isEqualTo(2);
    assertThat(execute("drill", "nope", "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("Did you mean on-call?", "Drills: on-call, ");
  }

  @Test
  void scoresRecordingWithBreakdown() throws IOException {
    Path file = record(DrillRun.model());
    assertThat(execute("score", file.toString(), "--lang", "en")).isZero();
    assertThat(out.toString())
        .contains("Respond to your first alarm (the-leader-dies, seed 7)")
        .contains("The drill ended because all assigned tasks have finished.")
        .containsSubsequence("Checklist", "The cluster can lose one node (met)", "Task")
        .contains("Clients without service: 0.0 s");
    assertThat(out.toString().lines())
        .anyMatch(line ->
            line.matches(" +Task “diagnose” +\\+20 +of 20 +done in 2\\.0 s \\(limit 60 s\\)"))
        .anyMatch(line -> line.matches(" +Score +70 +of 70 +100 %"));
  }

  @Test
  void printsScoreAsJson() throws IOException {
    Path file =
        record(
            DrillRun.begun()
                .leaderDies()
                .cue("diagnose")
                .diagnosis(MalfunctionKind.NODE_FROZEN, 2)
                .end(DrillEnd.GIVEN_UP));
    assertThat(execute("score", file.toString(), "--report", "-")).isZero();
    JsonNode report = JsonMapper.shared().readTree(out.toString());
    assertThat(report.get("drill").asString()).isEqualTo("the-leader-dies");
    assertThat(report.get("points").asInt()).isZero();
    assertThat(report.get("of").asInt()).isEqualTo(70);
    assertThat(report.get("end").asString()).isEqualTo("given_up");
    assertThat(report.get("diagnoseSeconds").isNull()).isTrue();
  }

  @Test
  void scoreIsUnknownForMissingOrUnfinishedDrill() throws IOException {
    assertThat(execute("score", record(DrillRun.begun()).toString(), "--lang", "en")).isEqualTo(3);
    assertThat(out.toString()).contains("The drill has not ended.");
    Path empty = directory.resolve("empty.jsonl");
    HistoryWriter.open(empty, 10_000, UnaryOperator.identity()).close();
    assertThat(execute("score", empty.toString(), "--lang", "en")).isEqualTo(3);
    assertThat(err.toString()).contains(empty + " contains no drill");
  }

  @Test
  void scoresCorruptRecordingUpToCorruption() throws IOException {
    Path file = record(DrillRun.model());
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(lines.size() - 3, "oops");
    Files.write(file, lines);
    assertThat(execute("score", file.toString(), "--lang", "en")).isEqualTo(3);
    assertThat(out.toString()).contains("is damaged at line " + (lines.size() - 2));
  }

  @Test
  void scoreIsUnknownWhenRecordingDroppedFacts() throws IOException {
    Path file = record(DrillRun.model());
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.add(5, "{\"note\":\"levels-left-out\",\"count\":9}");
    Files.write(file, lines);
    assertThat(execute("score", file.toString(), "--lang", "en")).isEqualTo(3);
    assertThat(out.toString()).contains("ran out of space");
    // After the end of the drill it is no matter.
    lines.add(lines.size() - 1, lines.remove(5));
    Files.write(file, lines);
    assertThat(execute("score", file.toString(), "--lang", "en")).isZero();
  }

  @Test
  void rejectsNonRecordingFile() throws IOException {
    Path file = Files.writeString(directory.resolve("other.txt"), "hello\n");
    assertThat(execute("score", file.toString(), "--lang", "en")).isEqualTo(2);
    assertThat(err.toString()).contains("a history starts with");
  }

  @Test
  void singleScoreNamesTrainee() throws IOException {
    assertThat(execute("score", record(DrillRecordings.perfect("Ann")).toString(), "--lang", "en"))
        .isZero();
    assertThat(out.toString().lines()).contains("Trainee: Ann");
  }

  @Test
  void scoresFolderIntoFileAndNamesProblems() throws IOException {
    record(DrillRecordings.flawed("Ann"));
    String csv = directory.resolve("results.CSV").toString();
    assertThat(execute("score", directory.toString(), "--out", csv)).isZero();

    Files.createFile(directory.resolve("ben.lifeboat"));
    assertThat(execute("score", directory.toString(), "--out", csv, "--lang", "en")).isEqualTo(3);
    assertThat(Files.readString(Path.of(csv))).startsWith("\uFEFFname,").contains("\"Ann\"");
    assertThat(err.toString().lines())
        .containsExactly("lifeboat: ben.lifeboat was not scored: the file is empty.");
  }

  @Test
  void tableRejectsReportOptionAndKeepsRecordings() throws IOException {
    String file = record(DrillRun.model()).toString();

    assertThat(execute("score", file, "--format", "csv", "--report", "-")).isEqualTo(2);
    assertThat(execute("score", directory.toString(), "--out", file)).isEqualTo(2);
    assertThat(execute("score", file + "x", "--format", "csv")).isEqualTo(2);
    assertThat(execute("score", file, "--format", "text", "--lang", "en")).isZero();
    assertThat(out.toString()).contains("(no name)", "70/70");
  }
}
