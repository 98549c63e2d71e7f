package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.demo.SampleDemo;
import io.lifeboat.console.bootstrap.VisitedConsole;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

class TalkTest extends TalkFixture {
  @Test
  void firstDemonstrationEndsWithFigureForEachMechanism() throws Exception {
    give(NAMES.getFirst(), false);

    assertThat(onFx(() -> textOf("closing-figure-1"))).endsWith("s");
    assertThat(onFx(() -> textOf("closing-figure-2"))).endsWith("s");
    assertThat(onFx(() -> textOf("closing-figure-3"))).matches("[\\d.]+ → [\\d.]+.%");
    leave();
  }

  @Test
  void claimOfThreeRunningNodesFindsFourth() {
    Predicate<ConsoleState> claim =
        Objects.requireNonNull(CaptionClaims.ALL.get("a-leader-dies")).get(4);

    assertThat(claim.test(Facts.healthy(5).killed(4).killed(5).state())).isTrue();
    assertThat(claim.test(Facts.healthy(5).killed(5).state())).isFalse();
    assertThat(claim.test(Facts.healthy(3).killed(2).killed(3).state())).isFalse();
  }

  @Test
  void boothStartsOverOnNewCluster() throws Exception {
    FxToolkit.registerPrimaryStage();
    Demo demo =
        SampleDemo.parse(
            "{\"title\": \"T\", \"nodes\": 1, \"parts\": [{\"say\": \"Hello.\", \"restMs\":"
                + " 2000}]}");
    console =
        VisitedConsole.open(
            this::create, ClusterConfig.defaults(SEED), folder, demo.withAuto(true));
    adopt(console.stage());

    await("the card", () -> isThere("closing-card"));
    Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> clusters.size() > 1);
    await(
        "its part again",
        () -> textOf("caption-title").equals("Hello.") && !isThere("closing-card"));

    assertThat(folder.resolve("recordings"))
        .satisfiesAnyOf(
            it -> assertThat(it).doesNotExist(), it -> assertThat(console.recordings()).isEmpty());
  }
}
