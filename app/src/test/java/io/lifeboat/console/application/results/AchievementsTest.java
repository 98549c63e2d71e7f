package io.lifeboat.console.application.results;

import static io.lifeboat.console.application.training.drill.play.SampleAttempts.failed;
import static io.lifeboat.console.application.training.drill.play.SampleAttempts.passed;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.CaseResults;
import io.lifeboat.console.application.training.drill.play.CaseResults.Standing;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.application.training.drill.play.SampleAttempts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class AchievementsTest {
  private static final String FIRST = "the-leader-dies";
  private static final Drill DRILL = BuiltInDrills.load(FIRST);
  private static final Drill STORM = BuiltInDrills.load("thunderstorm");

  private static Achievements after(DrillHistory.Attempt... attempts) {
    return new Achievements(List.of(attempts), List.of(DRILL, STORM, DRILL));
  }

  private static Standing standingAfter(DrillHistory.Attempt... attempts) {
    return CaseResults.of(DRILL, List.of(attempts)).standing();
  }

  @Test
  void onlyFirstPassWithoutHelpIsFirstAttempt() {
    DrillHistory.Attempt endedEarly = SampleAttempts.of(FIRST, 60, "given-up", null, false);

    assertThat(standingAfter()).isEqualTo(Standing.NOT_PASSED);
    assertThat(standingAfter(failed(FIRST), endedEarly)).isEqualTo(Standing.NOT_PASSED);
    assertThat(standingAfter(passed(FIRST), failed(FIRST))).isEqualTo(Standing.FIRST_ATTEMPT);
    assertThat(standingAfter(failed("on-call-" + FIRST), passed(FIRST))).isEqualTo(Standing.LATER);
    assertThat(standingAfter(endedEarly, passed(FIRST))).isEqualTo(Standing.LATER);
    assertThat(standingAfter(SampleAttempts.of(FIRST, 60, "done", null, true)))
        .isEqualTo(Standing.LATER);
  }

  @Test
  void eachPassedDrillHasOneLessonAndLatestComesFirst() {
    Achievements achieved =
        after(passed(FIRST), passed("on-call-thunderstorm"), failed(FIRST), passed("gone"));

    assertThat(achieved.learnt())
        .extracting(each -> each.drill().id())
        .containsExactly("thunderstorm", FIRST);
    assertThat(achieved.learnt().getFirst().sentence(Language.ENGLISH))
        .isEqualTo("A majority of five is three, so the cluster can lose two nodes.");
    assertThat(achieved.learnt().getFirst().sentence(Language.CHINESE)).matches("[^。]+。");
  }

  @Test
  void recordOnCallCountsEachDrawnCaseOnce() {
    Achievements achieved =
        after(
            passed(FIRST),
            failed("thunderstorm"),
            passed("on-call-thunderstorm"),
            passed("on-call-blind"),
            failed("on-call-blind"));

    assertThat(achieved.casesOnCall())
        .extracting(CaseResults::standing)
        .containsExactlyInAnyOrder(Standing.LATER, Standing.FIRST_ATTEMPT);
    assertThat(achieved.onCall()).hasSize(3);
  }

  @Test
  void chaptersAreThoseOfTheManual() throws IOException {
    String course = Files.readString(Path.of("../docs/teaching/course.md"));
    for (BuiltInDrills.Chapter chapter : BuiltInDrills.Chapter.values()) {
      for (String drill : chapter.drills()) {
        assertThat(course)
            .containsPattern("`" + drill + "` \\|[^|]+\\| " + (chapter.ordinal() + 1) + "[ ,]");
      }
    }
  }
}
