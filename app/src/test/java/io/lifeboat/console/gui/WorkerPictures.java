package io.lifeboat.console.gui;

import org.junit.jupiter.api.Test;

/** The workers in windows of each size, for a person to look at. */
class WorkerPictures extends WorkersWindow {
  @Test
  void capturesLateWrites() throws Exception {
    size(1440, 900);
    startWorkers();
    click("quick-worker");
    await("the takeover", () -> textOf("headline").contains("has taken over"));
    shot("workers-frozen-1440x900");
    await("stale writes", () -> textOf("ledger-stale").matches("[6-9] .*"));
    shot("workers-late-1440x900");
    size(1280, 640);
    shot("workers-1280x640");
    click("ledger-fencing");
    openByPalette("light and dark");
    openByPalette("简体中文");
    size(1920, 1080);
    await("one worker", () -> !textOf("headline").contains("认为"));
    click("quick-worker");
    await(
        "refusals",
        () -> isThere("ledger-refused") && textOf("ledger-refused").matches(".* [6-9] .*"));
    shot("workers-zh-dark-1920x1080");
  }

  @Test
  void capturesDrill() throws Exception {
    size(1280, 640);
    click("show-drills");
    shot("workers-course-1280x640");
    openDrill("the-late-write");
    click("drill-start-the-late-write");
    click("drill-begin");
    await(
        "the first pause",
        () ->
            isThere("worker-A")
                && (textOf("worker-A-standing") + textOf("worker-B-standing")).contains("silent"));
    await("the question", () -> isThere("drill-task-diagnose"));
    shot("workers-drill-1280x640");
  }
}
