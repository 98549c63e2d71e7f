package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.Overload;
import io.lifeboat.cluster.command.NemesisCommand.RevertFault;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Breaking things on the picture, by clicks. */
class FaultStripTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N5 = NodeId.of(5);

  private final ScriptedCluster cluster = new ScriptedCluster(5, true);

  @BeforeEach
  void openWindow() throws Exception {
    open(cluster, 1440, 900);
    awaitLeader(N1);
  }

  @Test
  void hoverPreviewsPartitionAndClickInjectsIt() {
    hover("quick-split-network");
    await("the forecast", () -> textOf("previewed-side-n1").equals("No quorum: 2 of 5"));
    assertThat(isThere("quick-preview")).isTrue();
    assertThat(cluster.asked()).isEmpty();

    clickHere();
    await(
        "the partition", () -> textOf("side-n1").equals("No quorum: 2 of 5") && isThere("side-n3"));
    assertThat(isThere("previewed-side-n1")).isFalse();

    click("chip-end-f1");
    await("its end", () -> cluster.asked().contains(new RevertFault("f1")));
  }

  @Test
  void eachButtonPicksHealthyTarget() {
    click("quick-slow-link");
    await("the slow link", () -> !state().links().link(N1, N5).isHealthy());
    click("quick-damage-data");
    await("another node", () -> isThere("chip-damage-n4") && describe("n4").contains("damaged"));
    click("quick-overload");
    await("the overload", () -> cluster.asked().contains(new Overload(2, 0)));
    click("quick-custom");
    await("the form", () -> isThere("nemesis"));
  }

  @Test
  void endedChipKeepsPositionWhileHovered() throws Exception {
    cluster.submit(new IsolateNode(N5, 0));
    cluster.submit(new IsolateNode(NodeId.of(4), 0));
    await("both", () -> isThere("chip-f2"));
    hover("chip-end-f1");
    Point2D second = onFx(() -> at("chip-end-f2", 0, 0));

    cluster.tell(
        new Fact.FaultChanged(
            "f1", FaultKind.ISOLATE, List.of(N5), FaultPhase.COMPLETED, null, Phrase.EMPTY));
    await("its end", () -> find("chip-end-f1").isDisabled());
    awaitFrames();
    assertThat(onFx(() -> at("chip-end-f2", 0, 0))).isEqualTo(second);

    hover("status-state");
    await("one chip", () -> !isThere("chip-f1") && isThere("chip-f2"));
  }

  @Test
  void replaysLastElectionMuchLaterAndEscapeReturnsLive() throws Exception {
    await("nothing to replay", () -> find("replay-slowly").isDisabled());
    click("quick-kill-leader");
    awaitLeader(N2);
    cluster.calm(120);
    click("show-alarms");

    click("replay-slowly");
    await(
        "the past",
        () -> textOf("past-mark").startsWith("Replay") && describe("n1").contains("Leader"));
    await(
        "the marked alarm",
        () -> find("banner-acknowledge").getAccessibleHelp().startsWith("Live: n1 is down"));
    assertThat(textOf("headline")).doesNotContain("Live");
    await("the marked list", () -> textOf("alarms-summary").startsWith("Live alarms"));
    shot("band-replay");
    press(KeyCode.DIGIT1);
    hover("action-kill");
    await("the marked preview", () -> textOf("face-preview").equals("Live: n1 is not running."));
    press(KeyCode.ESCAPE);
    await("the present", () -> !isThere("past-mark") && describe("n2").contains("Leader"));
    await("the plain preview", () -> textOf("face-preview").equals("n1 is not running."));
    await(
        "the plain alarm",
        () -> find("banner-acknowledge").getAccessibleHelp().startsWith("n1 is down"));
    await("the plain list", () -> textOf("alarms-summary").endsWith("unacknowledged"));
  }
}
