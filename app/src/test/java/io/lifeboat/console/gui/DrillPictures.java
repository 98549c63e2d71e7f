package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.bootstrap.VisitedConsole;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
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
    openByPalette("dark");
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
}
