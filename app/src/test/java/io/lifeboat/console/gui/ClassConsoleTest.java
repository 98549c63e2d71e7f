package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.classroom.JoinLine;
import io.lifeboat.console.bootstrap.ConsoleApplication;
import io.lifeboat.console.bootstrap.VisitedConsole;
import org.junit.jupiter.api.AfterEach;
import org.testfx.api.FxToolkit;

/** The whole console, on its Class page. */
abstract class ClassConsoleTest extends GuiTest {
  private Thread.UncaughtExceptionHandler before;
  VisitedConsole console;

  void openClassPage() throws Exception {
    FxToolkit.registerPrimaryStage();
    before = Thread.getDefaultUncaughtExceptionHandler();
    openConsole();
    click("show-drills");
    teach("drill-class");
    await("the addresses", () -> !find("class-open").isDisabled());
  }

  void openConsole() throws Exception {
    console = VisitedConsole.open(ClusterConfig.defaults(7).withSize(3), folder);
    adopt(console.stage());
    size(1440, 900);
    await("the window", () -> isThere("show-drills"));
  }

  JoinLine openClass() throws Exception {
    openClassPage();
    click("class-open");
    await("the drills", () -> isThere("class-line") && !find("class-start").isDisabled());
    return JoinLine.parse(textOf("class-line")).orElseThrow();
  }

  @AfterEach
  void quit() throws Exception {
    assertThat(console.quit()).isEqualTo(ConsoleApplication.ENDED);
    Thread.setDefaultUncaughtExceptionHandler(before);
  }
}
