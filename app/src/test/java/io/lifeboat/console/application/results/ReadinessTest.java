package io.lifeboat.console.application.results;

import static io.lifeboat.console.application.results.FirstAttempt.HINT;
import static io.lifeboat.console.application.results.FirstAttempt.NOT_KNOWN;
import static io.lifeboat.console.application.results.FirstAttempt.NOT_PASSED;
import static io.lifeboat.console.application.results.FirstAttempt.PASSED;
import static io.lifeboat.console.application.results.FirstAttempt.PAUSE;
import static io.lifeboat.console.application.results.FirstAttempt.REPEATED;
import static io.lifeboat.console.application.training.drill.DrillRecordings.finish;
import static io.lifeboat.console.application.training.drill.DrillRecordings.perfect;
import static io.lifeboat.console.application.training.drill.DrillRecordings.started;
import static io.lifeboat.console.application.training.drill.DrillRecordings.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.command.LogbookCommand.DrillEnd;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.drill.DrillRun;
import io.lifeboat.console.application.training.drill.debrief.DrillResult;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.oncall.OnCall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ReadinessTest {
  private static final Messages ENGLISH = Messages.strict(Language.ENGLISH);
  private static final String CASE = "the-leader-dies";

  @TempDir Path folder;
  private int files;

  private Attempt on(@Nullable Integer day, DrillRun run) throws IOException {
    return on(day, run, 0);
  }

  private Attempt on(@Nullable Integer day, DrillRun run, long missing) throws IOException {
    Path file = write(folder.resolve(files++ + ".lifeboat"), run);
    Attempt read = ScoreTable.read(List.of(file)).attempts().getFirst();
    DrillResult was = read.result();
    Instant start = day == null ? null : Instant.ofEpochSecond(day * 86_400L);
    return new Attempt(
        read.file(),
        new DrillResult(
            was.title(),
            was.score(),
            was.harms(),
            start,
            was.durationMicros(),
            was.hints(),
            missing,
            false),
        read.wasPaused(),
        read.isDamaged(),
        read.causes());
  }

  private static List<FirstAttempt> verdicts(Attempt... attempts) {
    Readiness readiness = new Readiness(List.of(attempts));
    return List.of(attempts).stream().map(readiness::verdictOn).toList();
  }

  private static DrillRun onCall(String name) {
    long seed =
        LongStream.iterate(1, each -> each + 1)
            .filter(each -> OnCall.IN_CONSOLE.draw(each).id().endsWith(CASE))
            .findFirst()
            .orElseThrow();
    Drill drill = OnCall.IN_CONSOLE.draw(seed);
    return DrillRun.begun(drill.id(), drill.text(), seed)
        .trainee(new LogbookCommand.Attend(name, true));
  }

  @Test
  void attemptThatWasGivenUpOrLeftIsStillTheFirst() throws IOException {
    assertThat(
            verdicts(
                on(2, perfect("Ada")),
                on(1, started("ADA ").end(DrillEnd.GIVEN_UP)),
                on(1, started("Bo")),
                on(2, perfect("Bo")),
                on(3, perfect("Cy")),
                on(4, started("Cy"))))
        .containsExactly(REPEATED, NOT_PASSED, NOT_PASSED, REPEATED, PASSED, REPEATED);
  }

  @Test
  void drillIsTheSameCaseOnCall() throws IOException {
    assertThat(verdicts(on(1, onCall("Ada").end(DrillEnd.GIVEN_UP)), on(2, perfect("Ada"))))
        .containsExactly(NOT_PASSED, REPEATED);
  }

  @Test
  void passWithHintOrPauseDoesNotCount() throws IOException {
    DrillRun hinted = started("Ada").trainee(new LogbookCommand.TakeHint("diagnose", 1));
    Attempt paused = new Attempt("paused", on(1, perfect("Bo")).result(), true, false, List.of());

    assertThat(verdicts(on(1, finish(hinted)), paused)).containsExactly(HINT, PAUSE);
  }

  @Test
  void instructorsHoldIsNoPause() throws IOException {
    DrillRun held = onCall("Ada");
    held.give(new LogbookCommand.Hold(true), Actor.INSTRUCTOR);

    assertThat(on(1, held).wasPaused()).isFalse();
    assertThat(on(1, started("Ada").script(new LogbookCommand.Hold(true))).wasPaused()).isFalse();
    assertThat(on(1, onCall("Ada").script(new LogbookCommand.Hold(true))).wasPaused()).isTrue();
  }

  @Test
  void teamHasItsOwnRowButItsMembersHaveMetTheCase() throws IOException {
    List<Attempt> attempts =
        List.of(
            on(2, perfect("Ada")),
            on(1, perfect("Bo", "Ada")),
            on(3, perfect("ada", "bo")),
            on(4, perfect("Bo", "Cy")));

    assertThat(Grid.of(attempts, ENGLISH).get(1).rows())
        .containsExactly(
            List.of("Name", "Cases", "Respond to your first alarm"),
            List.of("Ada", "0 of 1", "met before"),
            List.of("Team: Bo, Ada", "1 of 1", "passed"),
            List.of("Team: Bo, Cy", "0 of 1", "met before"));
  }

  @Test
  void whatIsNotKnownIsNoPass() throws IOException {
    assertThat(verdicts(on(1, perfect("Ada"), 3))).containsExactly(NOT_KNOWN);
    assertThat(verdicts(on(null, perfect("Ada")))).containsExactly(PASSED);
    assertThat(verdicts(on(1, perfect("Ada")), on(null, started("Ada"))))
        .containsExactly(NOT_KNOWN, NOT_PASSED);
    assertThat(verdicts(on(1, perfect()), on(2, perfect("Ada"))))
        .containsExactly(NOT_KNOWN, NOT_KNOWN);
  }

  @Test
  void everyFormatHasTheCases() throws IOException {
    ScoreTable table =
        new ScoreTable(
            List.of(on(1, perfect("Ada")), on(1, perfect("Bo"), 3), on(2, perfect())),
            List.of(),
            0,
            List.of());

    assertThat(ScoreFormat.TEXT.render(table, ENGLISH))
        .containsPattern("Ada +1 of 1 +passed")
        .containsPattern("Bo +0 of 1 +not known");
    assertThat(ScoreFormat.HTML.render(table, Messages.strict(Language.CHINESE)))
        .contains("<h2>首次尝试即通过</h2>", "未知");
    assertThat(ScoreFormat.CSV.render(table, ENGLISH))
        .contains(
            ",file,passed,case,firstAttempt,casesPassed,casesTried\r\n",
            ",true,\"the-leader-dies\",passed,1,1\r\n",
            ",not-known,0,1\r\n",
            ",not-known,,\r\n");
    JsonNode json = JsonMapper.shared().readTree(ScoreFormat.JSON.render(table, ENGLISH));
    assertThat(json.at("/attempts/0/firstAttempt").asString()).isEqualTo("passed");
    assertThat(json.at("/people/0/passed/0").asString()).isEqualTo(CASE);
    assertThat(json.at("/people/1/notKnown/0").asString()).isEqualTo(CASE);
    assertThat(json.at("/people").size()).isEqualTo(2);
  }
}
