package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.bootstrap.VisitedConsole;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.testfx.api.FxToolkit;

/** A running drill in windows of each size, for a person to look at. */
class DrillPictures extends GuiTest {
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;

  @AfterEach
  void quit() throws Exception {
    console.quit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"the-leader-dies", "all-processes-run"})
  void capturesRunningDrill(String drill) throws Exception {
    String name = "running-" + drill;
    FxToolkit.registerPrimaryStage();
    console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(1), folder);
    adopt(console.stage());
    size(1280, 640);
    click("show-drills");
    openDrill(drill);
    click("drill-start-" + drill);
    click("drill-begin");
    await("the question", () -> isThere("drill-task-diagnose"));
    click("node-n2");
    shot(name + "-en-light-1280x640");
    click("drill-checklist-fold");
    shot(name + "-checklist");
    click("drill-checklist-fold");
    click("drill-hint-diagnose");
    click("drill-hint-diagnose-confirm");
    click("drill-kind");
    shot(name + "-hint-and-kinds");
    press(KeyCode.ESCAPE);
    click("show-timeline");
    size(1440, 900);
    shot(name + "-en-light-1440x900");
    openByPalette("light and dark");
    openByPalette("简体中文");
    size(1920, 1080);
    shot(name + "-zh-dark-1920x1080");
    size(1280, 640);
    shot(name + "-zh-dark-1280x640");
    click("drill-finish");
    shot(name + "-finish");
    click("drill-finish-confirm");
    await("the debrief", () -> isThere("debrief-verdict"));
    shot(name + "-debrief");
  }

  @Test
  @Timeout(600)
  void capturesDrillOnDegradation() throws Exception {
    FxToolkit.registerPrimaryStage();
    console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(1), folder);
    adopt(console.stage());
    size(1280, 640);
    click("show-drills");
    await("the course", () -> isThere("chapter-1-more"));
    reveal("drill-offer-stop-the-damage");
    click("drill-offer-stop-the-damage");
    reveal("drill-start-stop-the-damage");
    click("drill-start-stop-the-damage");
    await("the briefing", () -> isThere("drill-begin"));
    click("drill-begin");
    await("the urgent task", () -> textOf("frame-task").startsWith("Goods are on sale"));
    await("the question", () -> isThere("drill-task-diagnose"));
    shot("damage-urgent-en-light-1280x640");
    click("show-degradation");
    click("degrade-shed-batch");
    click("degrade-read-only");
    await("the next task", () -> textOf("frame-task").startsWith("Name the cause"));
    await("some harm", () -> textOf("frame-clock").compareTo("4:40") <= 0);
    shot("damage-degradation-en-light-1280x640");
    click("frame-tasks");
    click("drill-finish");
    click("drill-finish-confirm");
    shot("damage-comparing-en-light-1280x640");
    await("the debrief", () -> isThere("debrief-verdict"));
    shot("damage-debrief-en-light-1280x640");
    size(1440, 900);
    shot("damage-debrief-en-light-1440x900");
    click("show-debrief-score");
    shot("damage-points-en-light-1440x900");
    click("show-debrief-timeline");
    shot("damage-timeline-en-light-1440x900");
    click("show-debrief-result");
    openByPalette("light and dark");
    openByPalette("简体中文");
    size(1920, 1080);
    shot("damage-debrief-zh-dark-1920x1080");
  }
}
