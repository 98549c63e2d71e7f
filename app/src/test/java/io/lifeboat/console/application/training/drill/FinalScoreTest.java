package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.FinalScore;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.console.application.results.ScoreTable;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A recorded result stands, whatever later rules make of the same events. */
class FinalScoreTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);

  @TempDir Path folder;

  @Test
  void sameResultAddsNothing() throws IOException {
    DrillScore byRules = DrillRun.model().score();

    assertThat(recorded(DrillRun.model().script(byRules.toFinalScore()))).isEqualTo(byRules);
  }

  @ParameterizedTest
  @CsvSource({"70, 70, false", "60, 70, true", "10, 70, false", "90, 90, true"})
  void otherResultStandsAndSaysWhatTheRulesGive(int points, int of, boolean passed)
      throws IOException {
    FinalScore stored = new FinalScore(points, of, passed);

    DrillScore score = recorded(DrillRun.model().pause(100).calm(1).script(stored));

    assertThat(score.toFinalScore()).isEqualTo(stored);
    assertThat(score.lines().stream().mapToInt(DrillScore.Line::points).sum()).isEqualTo(points);
    assertThat(score.lines().stream().mapToInt(DrillScore.Line::of).sum()).isEqualTo(of);
    assertThat(ENGLISH.format(score.lines().getLast().why()))
        .endsWith("its events give 70 of 70 points and pass");
  }

  @ParameterizedTest
  @CsvSource({"99, 70, true", "40, 70, true", "-1, 70, false"})
  void impossibleResultGivesWayToTheEvents(int points, int of, boolean passed) throws IOException {
    DrillScore score = recorded(DrillRun.model().script(new FinalScore(points, of, passed)));

    assertThat(score.toFinalScore()).isEqualTo(new FinalScore(70, 70, true));
    assertThat(score.discrepancy().map(ENGLISH::format).orElseThrow()).contains("impossible");
  }

  @Test
  void tableNamesEditedResultAndPrefersTheOriginal() throws IOException {
    Path edited = write("a.lifeboat", DrillRun.model().script(new FinalScore(60, 70, true)));
    Path original =
        write("original.lifeboat", DrillRun.model().script(new FinalScore(70, 70, true)));

    assertThat(ScoreTable.read(List.of(edited)).notes(ENGLISH))
        .singleElement()
        .asString()
        .contains("a.lifeboat", "its events give 70 of 70 points");
    assertThat(ScoreTable.read(List.of(edited, original)).attempts())
        .map(each -> each.result().score().points())
        .containsExactly(70);
  }

  @Test
  void passStandsAgainstLaterDisqualification() throws IOException {
    DrillRun run = DrillRun.begun().end(DrillEnd.GIVEN_UP).script(new FinalScore(70, 70, true));

    assertThat(recorded(run).passed()).isTrue();
  }

  @Test
  void onlyTheFirstScoreOfTheDrillItselfCounts() throws IOException {
    FinalScore best = new FinalScore(70, 70, true);
    FinalScore given = new FinalScore(0, 70, false);
    DrillRun run = DrillRun.begun().script(best).end(DrillEnd.GIVEN_UP).trainee(best);

    assertThat(recorded(run.script(given).script(best)).toFinalScore()).isEqualTo(given);
  }

  /** The score that the live run and both readers of its recording agree on. */
  private DrillScore recorded(DrillRun run) throws IOException {
    Path file = write("drill.lifeboat", run);
    assertThat(RecordedScore.of(file).score()).contains(run.score());
    assertThat(RecordedScore.untilDrillEnds(file, _ -> {}).score()).contains(run.score());
    return run.score();
  }

  private Path write(String name, DrillRun run) throws IOException {
    Stream<String> facts = run.records().stream().map(FactJson::toLine);
    return Files.write(
        folder.resolve(name), Stream.concat(Stream.of("{\"lifeboatHistory\":2}"), facts).toList());
  }
}
