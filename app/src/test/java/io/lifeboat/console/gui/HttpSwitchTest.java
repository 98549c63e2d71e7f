package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.http.Programs;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.testfx.api.FxToolkit;

/** The HTTP port of the whole console, by clicks and with real curl. */
@Timeout(300)
class HttpSwitchTest extends GuiTest {
  private final List<Cluster> clusters = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;
  private URI url;

  private Cluster create(ClusterConfig config) {
    clusters.add(new EmbeddedCluster(config));
    return clusters.getLast();
  }

  private void openPort() throws Exception {
    Programs.assumeInstalled("curl");
    FxToolkit.registerPrimaryStage();
    console = VisitedConsole.open(this::create, ClusterConfig.defaults(7).withSize(3), folder);
    adopt(console.stage());
    size(1280, 640);
    clusters.getFirst().start().toCompletableFuture().join();
    click("show-data");
    assertThat(onFx(() -> isThere("http-line"))).isFalse();
    click("http-switch");
    await("the line", () -> isThere("http-line"));
    url = URI.create(onFx(this::line).replaceFirst(".* (http:\\S+)", "$1"));
    runCopiedLine();
  }

  @AfterEach
  void quit() throws Exception {
    if (console != null) {
      console.quit();
    }
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private String line() {
    return ((TextField) find("http-line")).getText();
  }

  private void runCopiedLine() throws Exception {
    click("http-copy");
    awaitReply(
        onFx(() -> Clipboard.getSystemClipboard().getString()), reply -> reply.status() == 204);
  }

  private static Programs.Reply awaitReply(String line, Predicate<Programs.Reply> expected) {
    return Awaitility.await(line)
        .atMost(Duration.ofMinutes(2))
        .until(() -> Programs.curl(line), expected);
  }

  private String awaitMetric(String metric) {
    return awaitReply("curl " + url.resolve("/metrics"), reply -> reply.body().contains(metric))
        .body();
  }

  @Test
  void lineFollowsLevelAndSwitchClosesPortWhileClientStalls() throws Exception {
    openPort();
    shot("http-on");
    try (Socket stalled = new Socket(url.getHost(), url.getPort())) {
      stalled.getOutputStream().write('G');
      clusters.getFirst().submit(new SwitchCommand.SetTolerance(ToleranceLevel.HIGH));
      await("the token", () -> line().contains("Bearer"));
      runCopiedLine();
      click("language");
      awaitReply("curl " + url, reply -> reply.body().contains("令牌"));
      shot("http-token-zh");
      focus("http-switch");
      press(KeyCode.SPACE);
      await("no line", () -> !isThere("http-line"));
      stalled.setSoTimeout(60_000);
      assertThat(stalled.getInputStream().read()).isNegative();
    }
  }

  @Test
  void portFollowsIntoExerciseAndHidesInstructorsFault() throws Exception {
    String frozen = "{node=\"n3\",status=\"frozen\"} 1";
    openPort();
    clusters.getFirst().submit(new NemesisCommand.FreezeNode(NodeId.of(3), 0));
    awaitMetric(frozen);
    clusters.getFirst().submit(new NemesisCommand.UnfreezeNode(NodeId.of(3)));

    click("show-drills");
    teach("drill-lead");
    awaitReply("curl " + url, reply -> reply.status() == 404);
    clusters.getLast().start().toCompletableFuture().join();
    awaitMetric("node_up{node=\"n3\"} 1");
    clusters.getLast().submit(new NemesisCommand.FreezeNode(NodeId.of(3), 0), Actor.SCRIPT);

    assertThat(awaitMetric("node_up{node=\"n3\"} 0")).doesNotContain(frozen);
    assertThat(Programs.curl("curl " + url.resolve("/health")).body())
        .contains("summary")
        .doesNotContainIgnoringCase("froze");
  }
}
