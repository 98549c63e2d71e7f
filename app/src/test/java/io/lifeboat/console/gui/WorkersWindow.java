package io.lifeboat.console.gui;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.model.WorkloadSettings;
import io.lifeboat.console.bootstrap.VisitedConsole;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.testfx.api.FxToolkit;

/** A window on the user's own cluster, to which workers can be added. */
abstract class WorkersWindow extends GuiTest {
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;

  @BeforeEach
  void open() throws Exception {
    FxToolkit.registerPrimaryStage();
    console =
        VisitedConsole.open(
            ClusterConfig.defaults(7)
                .withWorkload(WorkloadSettings.SHOP)
                .withTolerance(ToleranceLevel.MEDIUM),
            folder);
    adopt(console.stage());
    await("the service", () -> textOf("headline").contains("served"));
  }

  @AfterEach
  void quit() throws Exception {
    console.quit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  void startWorkers() throws Exception {
    openByPalette("Start two workers");
    await(
        "an active worker",
        () ->
            isThere("worker-B")
                && (textOf("worker-A-standing") + textOf("worker-B-standing")).contains("active"));
  }
}
