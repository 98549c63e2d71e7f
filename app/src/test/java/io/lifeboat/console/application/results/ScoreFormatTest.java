package io.lifeboat.console.application.results;

import static io.lifeboat.console.application.training.drill.DrillRecordings.flawed;
import static io.lifeboat.console.application.training.drill.DrillRecordings.perfect;
import static io.lifeboat.console.application.training.drill.DrillRecordings.started;
import static io.lifeboat.console.application.training.drill.DrillRecordings.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRecordings;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ScoreFormatTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @TempDir Path folder;

  private ScoreTable tableOf(DrillRun... runs) throws IOException {
    for (int i = 0; i < runs.length; i++) {
      write(folder.resolve("f" + i + ".lifeboat"), runs[i]);
    }
    return ScoreTable.read(List.of(folder));
  }

  @Test
  void csvKeepsNamesAsText() throws IOException {
    List<String> names =
        List.of("=1+1", "+1", "-1", "@x", "\t=2", "007", "a\tb\r\nc", "O\"Neil, J", "张 三");

    String csv =
        ScoreFormat.CSV.render(
            tableOf(names.stream().map(name -> perfect(name)).toArray(DrillRun[]::new)), ENGLISH);

    assertThat(csv).startsWith("\uFEFFname,drill,title,date,").endsWith("\r\n");
    assertThat(csv.replace("\r\n", "")).doesNotContain("\n", "\r", "\t");
    assertThat(csv.lines().skip(1))
        .allMatch(line -> line.contains(",7,70,70,100,13,0,done,false,false,\"f"))
        .map(line -> line.substring(0, line.indexOf(",\"the-leader-dies\"")))
        .containsExactlyInAnyOrder(
            "\"'=1+1\"",
            "\"'+1\"",
            "\"'-1\"",
            "\"'@x\"",
            "\"'=2\"",
            "\"'007\"",
            "\"a b c\"",
            "\"O\"\"Neil, J\"",
            "\"张 三\"");
  }

  @Test
  void textAlignsChineseAndHasNoControlCharacters() throws IOException {
    ScoreTable table =
        tableOf(perfect("欧阳娜娜"), perfect("Jose\u0301"), perfect("\u001b[2Jx\ny\u202e"));

    String text = ScoreFormat.TEXT.render(table, ENGLISH);

    assertThat(text).doesNotContain("\u001b", "\u202e", "Best scores");
    assertThat(text)
        .contains("  欧阳娜娜  Respond", "  Jose\u0301      Respond", "  ␛[2Jx y   Respond");
  }

  @Test
  void htmlEscapesNames() throws IOException {
    String html = ScoreFormat.HTML.render(tableOf(perfect("<script>x</script>", "B&B")), ENGLISH);

    assertThat(html)
        .contains("Team: &lt;script&gt;x&lt;/script&gt;, B&amp;B")
        .doesNotContain("<script");
  }

  @Test
  void passBeatsHigherScoreThatFailed() {
    Percent failed = new Percent(96, true, false);

    assertThat(Percent.RANK.compare(new Percent(70, true, true), failed)).isPositive();
    assertThat(failed.format(ENGLISH)).isEqualTo("96 %, not passed");
  }

  @Test
  void overviewPrefersCompletedDrillsAndIgnoresLetterCase() throws IOException {
    DrillRun unfinished =
        started("ANN ")
            .diagnosis(MalfunctionKind.LEADER_KILLED, 1)
            .cue("restore")
            .starts(1)
            .calm(3)
            .end(DrillEnd.GIVEN_UP);
    DrillRun completed = started("Ann").cue("restore").end(DrillEnd.TIME_OVER);
    ScoreTable table = tableOf(completed, unfinished, started("Ben").end(DrillEnd.GIVEN_UP));

    assertThat(unfinished.score().percent()).isGreaterThan(completed.score().percent());
    assertThat(Grid.of(table.attempts(), ENGLISH).getFirst().rows())
        .containsExactly(
            List.of("Name", "Respond to your first alarm"),
            List.of("Ann", completed.score().percent() + " %, not passed"),
            List.of("Ben", "(" + table.attempts().getLast().score().percent() + " %)"));
  }

  @Test
  void overviewNumbersManyDrills() throws IOException {
    ScoreTable table =
        tableOf(
            BuiltInDrills.NAMES.stream()
                .limit(5)
                .map(drill -> DrillRecordings.abandoned(drill, "Ann"))
                .toArray(DrillRun[]::new));

    assertThat(ScoreFormat.TEXT.render(table, ENGLISH))
        .containsPattern("Name +1 +2 +3 +4 +5\\R")
        .contains("  1. Respond to your first alarm");
  }

  @Test
  void jsonHasExactNamesAndProblems() throws IOException {
    Files.createFile(folder.resolve("empty.lifeboat"));

    JsonNode json =
        JsonMapper.shared()
            .readTree(ScoreFormat.JSON.render(tableOf(flawed("a\tb", "=1")), ENGLISH));

    assertThat(json.at("/attempts/0/trainees/0").asString()).isEqualTo("a\tb");
    assertThat(json.at("/attempts/0/team").asBoolean()).isTrue();
    assertThat(json.at("/attempts/0/points").asInt()).isEqualTo(67);
    assertThat(json.at("/problems/0/kind").asString()).isEqualTo("not-scored");
  }

  @Test
  void eachFormatReplacesOnlyItsOwnFiles() throws IOException {
    ScoreTable table = tableOf(perfect("Ann"));
    Path roster = Files.writeString(folder.resolve("roster"), "name,drill\nAnn,x\n");
    for (ScoreFormat format : ScoreFormat.values()) {
      for (Language language : Language.values()) {
        Path saved =
            Files.writeString(
                folder.resolve("saved"), format.render(table, Messages.strict(language)));
        assertThat(format.kind().canOverwrite(saved)).as("%s in %s", format, language).isTrue();
      }
      assertThat(format.kind().canOverwrite(roster)).isFalse();
      assertThat(format.kind().canOverwrite(folder.resolve("f0.lifeboat"))).isFalse();
    }
  }

  @ParameterizedTest
  @EnumSource(value = DrillEnd.class, names = "NO_FAULT", mode = EnumSource.Mode.EXCLUDE)
  void manualListsEveryEnd(DrillEnd end) throws IOException {
    String written =
        JsonMappers.tree(ScoreFormat.JSON.render(tableOf(started("Ann").end(end)), ENGLISH))
            .at("/attempts/0/end")
            .asString();

    assertThat(Files.readString(Path.of("../docs/reference/reports.md")))
        .contains("`" + written + "`");
  }

  @Test
  void mixedCasesWithTheSameCausesShareColumn() throws IOException {
    DrillRun[] runs =
        LongStream.iterate(1, seed -> seed + 1)
            .mapToObj(seed -> Map.entry(seed, OnCall.MIXED_ON_ATOMIX.draw(seed)))
            .filter(each ->
                each.getValue().selectMalfunctions(each.getKey()).stream()
                    .map(Malfunction::kind)
                    .toList()
                    .equals(List.of(MalfunctionKind.LINK_SLOW)))
            .limit(2)
            .map(each ->
                DrillRun.begun(each.getValue().id(), each.getValue().text(), each.getKey())
                    .trainee(new LogbookCommand.Attend("Ann", true))
                    .end(DrillEnd.GIVEN_UP))
            .toArray(DrillRun[]::new);

    List<Grid> grids = Grid.of(tableOf(runs).attempts(), ENGLISH);

    assertThat(grids.getFirst().rows().getFirst())
        .hasSize(2)
        .last()
        .asString()
        .startsWith("Mixed: ");
    assertThat(grids.get(1).rows().getLast()).containsExactly("Ann", "0 of 2", "0 of 2");
  }
}
