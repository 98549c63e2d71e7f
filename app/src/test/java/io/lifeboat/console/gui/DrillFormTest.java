package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillFiles;
import io.lifeboat.console.application.training.drill.file.DrillTask;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.play.DrillController;
import io.lifeboat.console.application.training.drill.play.DrillHistory;
import io.lifeboat.console.ui.kit.fx.FxThread;
import io.lifeboat.console.ui.kit.i18n.I18n;
import io.lifeboat.console.ui.kit.theme.Appearance;
import io.lifeboat.console.ui.kit.theme.Theme;
import io.lifeboat.console.ui.pages.drills.DrillPane;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writing a drill in the form, by clicks and keys. */
class DrillFormTest extends GuiTest {
  private final List<Drill> started = new CopyOnWriteArrayList<>();
  private final I18n i18n = new I18n(Language.ENGLISH);
  private DrillPane pane;

  @BeforeEach
  void openNewDrill() throws Exception {
    DrillController drills =
        DrillController.of(
            (drill, seed) -> started.add(drill),
            new DrillFiles(folder.resolve("own")),
            new DrillHistory(folder.resolve("drills.jsonl")),
            FxThread::later);
    openAlone(() -> pane = new DrillPane(drills, i18n, new Appearance(Theme.LIGHT, 1)), 900, 700);
    teach("drill-write");
    click("drill-new");
  }

  private List<Drill> saved() {
    return new DrillFiles(folder.resolve("own")).all();
  }

  private void clickInSight(String id) throws Exception {
    awaitFrames();
    reveal(id);
    click(id);
  }

  private void replace(String id, String text) throws Exception {
    clickInSight(id);
    press(KeyCode.SHORTCUT, KeyCode.A);
    type(text);
  }

  private String valueOf(String id) throws Exception {
    return onFx(() -> ((TextInputControl) find(id)).getText());
  }

  private void awaitNote(String start) {
    await(start, () -> isThere("form-note") && textOf("form-note").startsWith(start));
  }

  @Test
  void savesAndStartsWhatWasEntered() throws Exception {
    replace("form-title", "Night shift");
    replace("form-malfunction-1-start", "12");
    replace("form-task-1-points", "25");
    clickInSight("form-task-1-add-hint");
    type("Count the \"nodes\".");
    clickInSight("form-task-2-remove");
    assertThat(isThere("form-task-2-cue")).isFalse();
    clickInSight("form-add-malfunction");
    click("form-add-node-frozen");
    await("the new one", () -> textOf("form-malfunction-2").endsWith("(follower)"));
    click("form-try");

    await("the drill", () -> !started.isEmpty());
    Drill drill = saved().getFirst();
    assertThat(started.getFirst().text()).isEqualTo(drill.text());
    assertThat(drill.id()).isEqualTo("night-shift");
    assertThat(drill.selectMalfunctions(1))
        .map(Malfunction::atMs)
        .containsExactly(12_000L, 22_000L);
    assertThat(drill.tasks()).map(DrillTask::points).containsExactly(25, 10);
    assertThat(drill.tasks().getFirst().hints().getFirst().words().chinese())
        .isEqualTo("Count the \"nodes\".");
  }

  @Test
  void saveLeadsToMistake() throws Exception {
    replace("form-task-3-points", "many");
    assertThat(textOf("form-task-3-points-mistake"))
        .isEqualTo("Enter a whole number from 0 to 100.");
    clickInSight("form-title");
    click("form-save");

    awaitNote("Not saved: correct the marked fields");
    assertThat(onFx(() -> find("form-task-3-points").isFocused())).isTrue();
    assertThat(onFx(() -> isInside(find("form-task-3-points-mistake")))).isTrue();
    assertThat(saved()).isEmpty();

    press(KeyCode.SHORTCUT, KeyCode.A);
    type("5");
    assertThat(isThere("form-task-3-points-mistake")).isFalse();
    press(KeyCode.SHORTCUT, KeyCode.S);
    awaitNote("Saved as my-drill.drill.json.");
  }

  @Test
  void asksBeforeReplacingAnotherDrill() throws Exception {
    replace("form-story", "First");
    click("form-save");
    awaitNote("Saved");
    click("form-json");
    click("drill-new");
    replace("form-story", "Second");
    click("form-save");

    awaitNote("Not saved: your drill “My drill”");
    assertThat(saved().getFirst().story().english()).isEqualTo("First");
    click("form-replace");
    awaitNote("Saved");
    assertThat(saved()).map(drill -> drill.story().english()).containsExactly("Second");
  }

  @Test
  void keepsEntriesAcrossLanguagesAndJson() throws Exception {
    replace("form-title", "夜班");
    onFx(() -> {
      i18n.languageProperty().set(Language.CHINESE);
      pane.show();
      return null;
    });
    awaitFrames();
    assertThat(valueOf("form-story")).isEqualTo("留意集群。");
    click("form-json");
    assertThat(onFx(() -> pane.editor().text())).contains("\"title\" : \"夜班\"", "Keep an eye");
    click("drill-as-form");
    assertThat(valueOf("form-title")).isEqualTo("夜班");
  }

  @Test
  void returnsFromJsonDespiteMistakeUntilJsonIsEdited() throws Exception {
    replace("form-time-limit", "soon");
    click("form-json");
    assertThat(textOf("drill-verdict")).contains("soon");
    click("drill-as-form");
    assertThat(valueOf("form-time-limit")).isEqualTo("soon");

    click("form-json");
    type("x");
    assertThat(onFx(() -> find("drill-as-form").isDisabled())).isTrue();
  }

  @Test
  void editorSavesDespiteAWarningButNotADrillThatCannotStart() throws Exception {
    String drill =
        Examples.template(FileKind.DRILL, Language.ENGLISH).replace("\"kill\"", "\"slow-disk\"");
    click("form-json");

    edit(drill);
    assertThat(textOf("drill-verdict")).contains("warning", "disk-slow");
    assertThat(onFx(() -> find("drill-save").isDisabled())).isFalse();

    edit(drill.replace("\"nodes\": 3", "\"engine\": \"etcd\"").replace("slow-disk", "fill-disk"));
    assertThat(textOf("drill-verdict")).contains("\"fill-disk\" cannot run", "1 more");
    assertThat(onFx(() -> find("drill-save").isDisabled())).isTrue();
  }

  private void edit(String text) throws Exception {
    onFx(() -> {
      pane.editor().edit(text);
      return null;
    });
  }

  @Test
  void tabMovesThroughTextAreas() throws Exception {
    assertThat(onFx(() -> find("form-title").isFocused())).isTrue();
    press(KeyCode.TAB);
    press(KeyCode.TAB);
    assertThat(onFx(() -> find("form-difficulty").isFocused())).isTrue();
    assertThat(valueOf("form-story")).doesNotContain("\t");
    press(KeyCode.SHIFT, KeyCode.TAB);
    press(KeyCode.SHIFT, KeyCode.TAB);
    assertThat(onFx(() -> find("form-title").isFocused())).isTrue();
  }

  @Test
  void hugePasteIsCutOffAndRefused() throws Exception {
    onFx(() -> {
      ((TextInputControl) find("form-title")).replaceSelection("x".repeat(100_000));
      return null;
    });
    assertThat(valueOf("form-title")).hasSize(20_000);
    assertThat(textOf("form-title-mistake")).isEqualTo("Shorten this to at most 2000 characters.");
  }
}
