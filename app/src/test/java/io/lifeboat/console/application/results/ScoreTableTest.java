package io.lifeboat.console.application.results;

import static io.lifeboat.console.application.training.drill.DrillRecordings.finish;
import static io.lifeboat.console.application.training.drill.DrillRecordings.flawed;
import static io.lifeboat.console.application.training.drill.DrillRecordings.perfect;
import static io.lifeboat.console.application.training.drill.DrillRecordings.started;
import static io.lifeboat.console.application.training.drill.DrillRecordings.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ScoreTableTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @TempDir Path folder;

  private Path file(String name) {
    return folder.resolve(name);
  }

  private ScoreTable read() throws IOException {
    return ScoreTable.read(List.of(folder));
  }

  @Test
  void scoresFolderWithSubfoldersSortedByName() throws IOException {
    write(file("a.lifeboat"), perfect());
    write(file("b.lifeboat"), perfect("Zoe"));
    write(file("day 1/c.LIFEBOAT"), flawed("anna"));
    write(file("renamed.lifeboat.txt"), perfect("Ben"));

    ScoreTable table = read();

    assertThat(table.attempts()).map(Attempt::names).containsExactly("anna", "Ben", "Zoe", "");
    assertThat(table.attempts()).map(each -> each.score().points()).containsExactly(67, 70, 70, 70);
    assertThat(table.attempts().getFirst().file())
        .isEqualTo(Path.of("day 1", "c.LIFEBOAT").toString());
    assertThat(table.notes(ENGLISH)).isEmpty();
    assertThat(table.isComplete()).isTrue();
  }

  @Test
  void namesBadFilesAndScoresTheRest() throws IOException {
    Path good = write(file("good.lifeboat"), perfect("Ann"));
    Files.createFile(file("empty.lifeboat"));
    Files.writeString(file("letter.lifeboat"), "Dear Sir or Madam\n");
    Files.writeString(file("noise.lifeboat"), Files.readAllLines(good).getFirst() + "\noops\n");
    Files.writeString(
        file("future.lifeboat"), Files.readString(good).replace("\\\"basic\\\"", "\\\"new\\\""));
    write(file("calm1.lifeboat"), Facts.healthy(3).records());
    write(file("calm2.lifeboat"), Facts.healthy(5).records());
    Files.writeString(file("ben.zip"), "PK");
    Files.writeString(file("._good.lifeboat"), "attributes");
    Files.writeString(file("good.lifeboat.notes.json"), "{}");
    Files.writeString(file("results.csv"), ScoreFormat.CSV.render(read(), ENGLISH));

    ScoreTable table = ScoreTable.read(List.of(folder, file("missing.lifeboat")));

    assertThat(table.attempts()).map(Attempt::file).containsExactly("good.lifeboat");
    assertThat(table.notes(ENGLISH))
        .map(note -> note.replaceFirst(" \\(.*", ""))
        .containsExactly(
            "empty.lifeboat was not scored: the file is empty.",
            "future.lifeboat was not scored: this version of Lifeboat cannot read its drill.",
            "letter.lifeboat was not scored: it is not a recording",
            "missing.lifeboat was not scored: no such file or directory.",
            "noise.lifeboat was not scored: it is damaged at line 2, column 1",
            "2 recordings contain no drill.",
            "One other file is not a recording: ben.zip");
    assertThat(table.isComplete()).isFalse();
    assertThat(table.notes(Messages.strict(Language.CHINESE))).hasSize(7);
  }

  @Test
  void keepsLongestCopyOfRun() throws IOException {
    Path whole = write(file("whole.lifeboat"), perfect("Ann"));
    write(file("a.lifeboat"), started("Ann"));
    Files.writeString(
        file("whole (2).lifeboat"), "\uFEFF" + Files.readString(whole).replace("\n", "\r\n"));

    ScoreTable table = ScoreTable.read(List.of(folder, whole));

    assertThat(table.attempts()).map(Attempt::file).containsExactly("whole.lifeboat");
    assertThat(table.notes(ENGLISH))
        .containsExactly(
            "a.lifeboat was skipped: it is a shorter copy of whole.lifeboat.",
            "whole (2).lifeboat was skipped: it is the same run as whole.lifeboat.",
            "whole.lifeboat was listed more than once and is counted once.");
    assertThat(table.isComplete()).isTrue();
  }

  @Test
  void differentRunsWithSameSeedAreNotDuplicates() throws IOException {
    write(file("a.lifeboat"), perfect("Ann"));
    write(file("b.lifeboat"), flawed("Ann"));
    write(file("c.lifeboat"), started("Ben"));

    assertThat(read().attempts()).hasSize(3);
  }

  @Test
  void marksUnfinishedDrillsAndGaps() throws IOException {
    write(file("a.lifeboat"), started("Ann"));
    edit(
        write(file("b.lifeboat"), perfect("Ben")),
        lines -> lines.add(5, "{\"note\":\"facts-missing\",\"count\":9}"));
    edit(write(file("c.lifeboat"), perfect("Cem")), lines -> lines.set(lines.size() - 4, "oops"));

    ScoreTable table = read();

    assertThat(table.attempts())
        .map(each -> ENGLISH.format(each.ending()))
        .containsExactly("unfinished", "finished, passed, gaps", "unfinished");
    assertThat(ScoreFormat.TEXT.render(table, ENGLISH))
        .contains(
            "(100 %)",
            "a.lifeboat stops before",
            "b.lifeboat is missing events",
            "c.lifeboat is damaged at line");
    assertThat(table.isComplete()).isFalse();
  }

  @Test
  void stopsReadingAtEndOfDrill() throws IOException {
    Path file = write(file("a.lifeboat"), flawed("Ann"));
    edit(file, lines -> lines.add(lines.size() - 1, "oops"));

    RecordedScore whole = RecordedScore.of(file);

    assertThat(whole.damage()).isNotNull();
    assertThat(RecordedScore.untilDrillEnds(file, record -> {}).damage()).isNull();
    assertThat(read().attempts())
        .map(Attempt::result)
        .containsExactly(whole.result().orElseThrow());
  }

  @Test
  void timeExcludesHolds() throws IOException {
    DrillRun held =
        started("Ann")
            .script(new LogbookCommand.Hold(true))
            .pause(60_000)
            .script(new LogbookCommand.Hold(false));
    write(file("a.lifeboat"), finish(held.trainee(new LogbookCommand.TakeHint("diagnose", 1))));

    DrillResult result = read().attempts().getFirst().result();

    assertThat(result.durationMicros()).isBetween(13_000_000L, 14_000_000L);
    assertThat(result.hints()).isEqualTo(1);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void searchSurvivesLoopsAndNamesFoldersThatAreTooDeep() throws IOException {
    write(file("d/".repeat(RecordingSearch.MAX_DEPTH) + "a.lifeboat"), perfect("Ann"));
    write(file("d/".repeat(RecordingSearch.MAX_DEPTH + 1) + "b.lifeboat"), perfect("Ben"));
    Files.createSymbolicLink(file("d/loop"), folder);

    ScoreTable table = read();

    assertThat(table.attempts()).map(Attempt::names).containsExactly("Ann");
    assertThat(table.notes(ENGLISH))
        .singleElement()
        .asString()
        .contains("more than 8 folders deep");
  }

  @Test
  void searchStopsAtLimitAndSaysSo() throws IOException {
    for (int i = 0; i < RecordingSearch.MAX_RECORDINGS + 5; i++) {
      Files.createFile(file(i + ".lifeboat"));
    }

    RecordingSearch search = RecordingSearch.in(List.of(folder));

    assertThat(search.recordings()).hasSize(RecordingSearch.MAX_RECORDINGS);
    assertThat(ENGLISH.format(search.problems().getFirst().text()))
        .contains("limit of 2,000 recordings");
  }

  private static void edit(Path file, Consumer<List<String>> change) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    change.accept(lines);
    Files.write(file, lines);
  }
}
