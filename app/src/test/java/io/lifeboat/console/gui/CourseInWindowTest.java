package io.lifeboat.console.gui;

import static io.lifeboat.console.application.training.drill.play.SampleAttempts.failed;
import static io.lifeboat.console.application.training.drill.play.SampleAttempts.passed;
import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.play.SampleAttempts;
import io.lifeboat.console.ui.kit.theme.Theme;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ways from the whole window to the page Drills, and onwards from it. */
class CourseInWindowTest extends WholeWindowTest {
  private static final String LAST_INCIDENT = "incident-majority-on-one-host";

  @Test
  void searchLeadsToIncidents() throws Exception {
    openWithAllPages(new ScriptedCluster(5, true), 1280, 640);
    assertThat(isThere("show-incidents")).isFalse();

    openByPalette("Incidents");

    await("all incidents", () -> isThere(LAST_INCIDENT) && isInside(find(LAST_INCIDENT)));
    shot("course-incidents");
    await("the focus", () -> find("incident-forty-three-seconds").isFocused());
    press(KeyCode.SPACE);
    await("the detail", () -> isThere("incident-play"));
    press(KeyCode.ESCAPE);
    assertThat(isThere("incident-play")).isFalse();
    press(KeyCode.SPACE);
    click("incident-demonstrate");
    assertThat(departures).hasValue(1);
  }

  @Test
  void teachLeadsToExerciseAndClass() throws Exception {
    openWithAllPages(new ScriptedCluster(5, true), 1280, 640);
    click("show-drills");

    focus("drill-teach");
    press(KeyCode.SPACE);
    await("the menu", () -> isThere("drill-class"));
    shot("course-teach");
    press(KeyCode.DOWN);
    press(KeyCode.ENTER);
    await("the class", () -> isThere("class-join"));

    click("show-drills");
    teach("drill-lead");
    assertThat(departures).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({
    "1280, 640, ENGLISH, LIGHT",
    "1440, 900, ENGLISH, DARK",
    "1440, 900, CHINESE, LIGHT",
    "1920, 1080, CHINESE, DARK"
  })
  void progressCutsNothingOff(int width, int height, Language language, Theme theme)
      throws Exception {
    SampleAttempts.append(
        folder.resolve("history"),
        SampleAttempts.of("the-leader-dies", 70, "done", "Sam", false),
        passed("all-processes-run"),
        failed("after-the-power-failure"),
        passed("after-the-power-failure"),
        passed("on-call-now-and-then"),
        failed("on-call-empty-disk"),
        passed("forty-three-seconds"),
        passed("the-campaign"));
    openWithAllPages(new ScriptedCluster(5, true), width, height);
    language(language);
    theme(theme);

    click("show-drills");
    await("the lessons", () -> isThere("learnt-more"));
    awaitFrames();
    shot("course-" + width + "-" + language);

    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }
}
