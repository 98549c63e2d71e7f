package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testfx.api.FxToolkit;

/** A drill whose answers the console would show, on real etcd. */
@Timeout(300)
class TerminalDrillByClicksTest extends GuiTest {
  private final List<Cluster> clusters = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;

  private Cluster create(ClusterConfig config) {
    clusters.add(new EmbeddedCluster(config));
    return clusters.getLast();
  }

  @AfterEach
  void quit() throws Exception {
    if (console != null) {
      console.quit();
    }
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  @Test
  void clusterIsHiddenUntilTheQuestionIsAnswered() throws Exception {
    assumeTrue(CommandSupport.of(EngineKind.ETCD).unavailableReason().isEmpty());
    FxToolkit.registerPrimaryStage();
    console = VisitedConsole.open(this::create, ClusterConfig.defaults(7).withSize(1), folder);
    adopt(console.stage());
    size(1280, 640);
    clusters.getFirst().start().toCompletableFuture().get(2, TimeUnit.MINUTES);
    click("show-drills");
    openDrill("etcd-corrupt-member");
    click("drill-start-etcd-corrupt-member");

    await("the briefing", () -> isThere("terminal-only") && isThere("drill-begin"));
    assertThat(onFx(() -> ((TextField) find("drill-terminal-line")).getText()))
        .contains("lifeboat env --plain");
    click("drill-begin");
    await("the question", () -> isThere("drill-task-find"));
    assertThat(List.of("node-n1", "show-cluster", "drill-kind")).noneMatch(this::isThere);
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();

    clusters.getLast().submit(new OperatorCommand.ClientWrite("drill/corrupt", "n9"));

    await("the cluster", () -> isThere("node-n1") && !isThere("terminal-only"));
    assertThat(textOf("frame-points")).startsWith("0");
  }
}
