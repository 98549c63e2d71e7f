package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.file.BuiltInDrills;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The catalogue's button that leads a trainee through the course. */
class NextDrillTest extends GuiTest {
  private final List<String> opened = new CopyOnWriteArrayList<>();
  private final I18n i18n = new I18n(Language.ENGLISH);

  private Path history() {
    return folder.resolve("drills.jsonl");
  }

  private void addAttempt(String drill, String end) throws IOException {
    addAttempt(drill, end, null);
  }

  private void addAttempt(String drill, String end, @Nullable String name) throws IOException {
    var attempt =
        new DrillHistory.Attempt(
            "2026-11-23T17:02:00Z", drill, 1, 60, 70, end, null, null, null, name, null);
    Files.writeString(
        history(),
        JsonMappers.ONE_LINE.writeValueAsString(attempt) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private void openCatalogue() throws Exception {
    DrillController controller =
        DrillController.of(
            (drill, seed) -> opened.add(drill.id() + " " + seed),
            new DrillFiles(folder.resolve("own")),
            new DrillHistory(history()),
            FxThread::later);
    openAlone(() -> new DrillPane(controller, i18n, new Appearance(Theme.LIGHT, 1)), 900, 800);
    await("the drills", () -> isThere("drill-start-the-leader-dies"));
    setSeed("7");
  }

  private void setSeed(String text) throws Exception {
    onFx(
        () -> {
          ((TextField) find("drill-seed")).setText(text);
          return null;
        });
  }

  @Test
  void clickStartsFirstDrillForNewTrainee() throws Exception {
    openCatalogue();
    assertThat(textOf("drill-next")).isEqualTo("Next: Respond to your first alarm");

    click("drill-next");

    await("the drill", () -> !opened.isEmpty());
    assertThat(opened).containsExactly("the-leader-dies 7");
  }

  @Test
  void keyboardStartsFirstDrillThatIsNotCompleted() throws Exception {
    addAttempt("the-leader-dies", "done");
    addAttempt("all-processes-run", "given-up");
    addAttempt("the-campaign", "done");
    openCatalogue();

    click("drill-seed");
    for (int i = 0; i < 3 && !onFx(() -> find("drill-next").isFocused()); i++) {
      press(KeyCode.TAB);
      awaitFrames();
    }
    press(KeyCode.SPACE);

    await("the drill", () -> !opened.isEmpty());
    assertThat(opened).containsExactly("all-processes-run 7");
  }

  @Test
  void progressFollowsTypedName() throws Exception {
    addAttempt("the-leader-dies", "done");
    addAttempt("all-processes-run", "done", "Ada");
    openCatalogue();
    assertThat(textOf("drill-completed")).startsWith("Ada: 2 of ");

    click("drill-name");
    type("Bo");
    assertThat(textOf("drill-completed")).startsWith("Bo: 0 of ");
    assertThat(textOf("drill-next")).isEqualTo("Next: Respond to your first alarm");
    assertThat(find("drill-progress").getAccessibleText()).startsWith("None yet");

    press(KeyCode.SHORTCUT, KeyCode.A);
    type("ADA ");
    assertThat(textOf("drill-completed")).startsWith("ADA: 2 of ");
    shot("drill-progress-by-name");
  }

  @Test
  void invalidSeedDisablesButton() throws Exception {
    openCatalogue();
    setSeed("seven");
    assertThat(find("drill-next").isDisabled()).isTrue();
    assertThat(find("drill-next").getAccessibleHelp())
        .isEqualTo("The seed must be a whole number.");
  }

  @Test
  void buttonFollowsLanguage() throws Exception {
    openCatalogue();
    onFx(
        () -> {
          i18n.languageProperty().set(Language.CHINESE);
          return null;
        });
    assertThat(textOf("drill-next")).isEqualTo("下一个：处理第一个告警");
  }

  @Test
  void completedCourseHidesButton() throws Exception {
    for (String name : BuiltInDrills.ALL) {
      if (!BuiltInDrills.load(name).needsTerminal()) {
        addAttempt(name, "done");
      }
    }
    openCatalogue();
    assertThat(isThere("drill-next")).isFalse();
  }
}
