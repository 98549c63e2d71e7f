package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ring says why a node won, on real clusters. */
@Tag("integration")
class ElectionWindowTest extends GuiTest {
  @Test
  void killLeaderShowsWhyWinnerWonAndReplayShowsTimers() throws Exception {
    killLeader(EngineKind.ATOMIX, 5);
    shot("election-won-en");

    click("replay-slowly");
    await("the time that is left", () -> hasNote(".timer-spent-note"));
    assertThat(onFx(() -> textOf("overview-caption"))).doesNotContain("estimated");
    shot("election-timers-en");
    await("a timer that ran out", () -> hasNote(".timer-due-note"));
    shot("election-ran-out-en");
  }

  @Test
  void stageShowsTimersOfPaxosInChinese() throws Exception {
    killLeader(EngineKind.PAXOS, 9);
    language(Language.CHINESE);
    theme(Theme.DARK);
    await("Chinese", () -> textOf("election-summary").contains("最先超时"));
    shot("election-won-zh");

    click("replay-slowly");
    await("a timer that ran out", () -> hasNote(".timer-due-note"));
    shot("election-ran-out-zh");
    press(KeyCode.ESCAPE);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> console().display().presentingProperty().get());
    await("the reason", () -> isThere("election-summary"));
    shot("election-stage-won-zh");
    press(KeyCode.R);
    await("a timer that ran out", () -> hasNote(".timer-due-note"));
    shot("election-stage-ran-out-zh");
  }

  @Test
  void runWithoutReportedTimersMarksArcsAsEstimates() throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(3, true);
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    cluster.calm(1);
    cluster.tell(new Fact.NodeKilled(NodeId.of(1), null));
    await("the kill", () -> state().service().leader() == null);
    cluster.tell(
        new Fact.LeaderHeard(NodeId.of(2), NodeId.of(1), 1, state().nowMicros() - 600_000));

    await("the arc", () -> isThere("timer-n2") && textOf("overview-caption").contains("estimated"));
    shot("election-estimate-en");
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the mark on the stage", () -> textOf("election-summary").contains("estimated"));
  }

  private void killLeader(EngineKind engine, int nodes) throws Exception {
    isNewcomer = true;
    open(
        new EmbeddedCluster(ClusterConfig.defaults(7).withEngine(engine).withSize(nodes)),
        1280,
        640);
    await("service", () -> state().service().status() == ServiceStatus.UP);
    await("all nodes", () -> state().nodes().stream().allMatch(node -> node.commitIndex() > 60));
    click("quick-kill-leader");
    await("the reason", () -> textOf("election-summary").contains(" won"));
    await("the replay", () -> !find("replay-slowly").isDisabled());
  }

  private boolean hasNote(String selector) {
    return find("overview").lookup(selector) != null;
  }
}
