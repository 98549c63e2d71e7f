package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.TrafficSummary;
import javafx.scene.control.ChoiceBox;
import org.junit.jupiter.api.Test;

/** A retry storm on the Degradation page, on a real cluster. */
class RetryStormWindowTest extends GuiTest {
  private final EmbeddedCluster cluster =
      new EmbeddedCluster(ClusterConfig.defaults(91).withTolerance(ToleranceLevel.LOW).withSize(3));

  @Test
  void stormOutlivesItsCauseUntilHealAll() throws Exception {
    open(cluster, 1_280, 640);
    await("a leader", () -> state().service().leaderReady());
    click("show-degradation");
    assertThat(onFx(() -> isThere("flow-retries"))).isFalse();
    onFx(() -> {
      ((ChoiceBox<?>) find("load-retries")).getSelectionModel().select(2);
      return null;
    });
    await(
        "impatient clients",
        () -> isThere("flow-retries") && textOf("load-value").equals("0.8 × capacity"));
    shot("retries-calm");

    NodeId leader = state().service().leader();
    cluster.submit(new NemesisCommand.KillNode(leader, 3_000));
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(leader.number() % 3 + 1), 3_000));
    await(
        "a storm on healthy nodes",
        () ->
            state().service().margin() == 1
                && state().service().leaderReady()
                && textOf("outcome-served").equals("0 / s")
                && textOf("flow-loop").endsWith("Load × 4.0")
                && textOf("flow-wasted").matches("(29|30)\\d / s")
                && isThere("flow-loop"));
    shot("retries-storm");

    await(
        "the cause in the band",
        () -> textOf("headline").contains("Retries raise the load from 0.8 to 3.2 × capacity."));

    click("open-usual-load");
    await("the note on the usual load", () -> isThere("workload-replaced"));
    shot("retries-load");
    click("show-degradation");
    click("heal-all");
    await(
        "the usual service", () -> textOf("status-state").equals("Up") && !isThere("flow-retries"));
  }

  @Test
  void figuresShowAnOverloadWithoutRetries() throws Exception {
    open(cluster, 1_280, 640);
    await("a leader", () -> state().service().leaderReady());
    cluster.submit(new NemesisCommand.Overload(1.5, 0));
    await("the limit in the figures", this::isCapacityLimited);
    click("heal-all");
    await("the usual load", () -> !isCapacityLimited() && !state().isLoadReplaced());
  }

  /** A trainee gets these figures, but not the fault. */
  private boolean isCapacityLimited() {
    return TrafficSummary.of(state()).filter(TrafficSummary::isCapacityLimited).isPresent();
  }
}
