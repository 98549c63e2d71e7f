package io.lifeboat.console.application.training.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.cluster.command.LogbookCommand.FinalScore;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.debrief.RecordedScore;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    Path file =
        Files.write(
            folder.resolve("drill.lifeboat"),
            Stream.concat(
                    Stream.of("{\"lifeboatHistory\":2}"),
                    run.records().stream().map(FactJson::toLine))
                .toList());
    assertThat(RecordedScore.of(file).score()).contains(run.score());
    assertThat(RecordedScore.untilDrillEnds(file, _ -> {}).score()).contains(run.score());
    return run.score();
  }
}
