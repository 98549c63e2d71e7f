package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** From the search to a retry storm and back, in the whole console on real clusters. */
@Tag("slow")
@Timeout(400)
class ShowMeTest extends GuiTest {
  private final List<Cluster> clusters = new CopyOnWriteArrayList<>();
  private final Thread.UncaughtExceptionHandler before =
      Thread.getDefaultUncaughtExceptionHandler();
  private VisitedConsole console;

  @BeforeEach
  void openConsole() throws Exception {
    console =
        VisitedConsole.open(
            config -> {
              clusters.add(new EmbeddedCluster(config));
              return clusters.getLast();
            },
            ClusterConfig.defaults(7),
            folder);
    adopt(console.stage());
    size(1280, 640);
    await("the nodes", () -> describe("n1").matches("(?s).*(Leader|Follower).*"));
  }

  @AfterEach
  void quit() throws Exception {
    console.quit();
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  private void awaitCaption(String words) {
    await(words, () -> isThere("caption-title") && textOf("caption-title").contains(words));
  }

  @Test
  void retriesLeadToStormAndBack() throws Exception {
    openByPalette("retries");
    awaitCaption("retry at once");
    assertThat(onFx(stage()::isFullScreen)).isFalse();
    click("show-me-pause");
    await("the pause", () -> textOf("show-me-pause").startsWith("Resume"));
    shot("show-me-start");
    press(KeyCode.SPACE);

    awaitCaption("When will the service be back?");
    awaitCaption("are killed");
    shot("show-me-killed");
    click("show-me-next");
    awaitCaption("the service stays down");
    await(
        "hardly an answer",
        () ->
            find("caption-figure").lookup(".kit-value") instanceof Label served
                && served.getText().matches("\\d\\D*%"));
    shot("show-me-storm");
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();

    click("show-me-back");
    await("the user's cluster", () -> isThere("quick-overload") && !isThere("show-me"));
    assertThat(clusters).hasSize(2);
  }

  @Test
  void endsOnCardWithWayBack() throws Exception {
    openByPalette("leader election");
    for (String caption :
        List.of("What will happen if it dies?", "The first to go", "On the right")) {
      awaitCaption(caption);
      click("show-me-next");
    }
    await("the end", () -> isThere("closing-card"));
    shot("show-me-end");

    press(KeyCode.ESCAPE);
    await("the user's cluster", () -> isThere("quick-overload") && !isThere("show-me"));
  }

  @Test
  void searchSaysWhyDrillCannotStart() throws Exception {
    openByPalette("Start drill: Upgrade to the next version");

    await("the reason", () -> isThere("drill-note") && textOf("drill-note").contains("etcd"));
  }

  @Test
  void isNotOfferedInDrill() throws Exception {
    openByPalette("Start drill: Respond to your first alarm");
    await(
        "the drill",
        () -> clusters.size() == 2 && isThere("node-n1") && !isThere("quick-overload"));

    openByPalette("retries");

    await("the term", () -> textOf("glossary-name").equals("Retry storm"));
    assertThat(isThere("show-me-retries")).isFalse();
  }
}
