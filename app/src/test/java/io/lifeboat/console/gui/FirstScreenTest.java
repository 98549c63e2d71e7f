package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page Cluster as a new user finds it. */
class FirstScreenTest extends GuiTest {
  @BeforeEach
  void beNewcomer() {
    isNewcomer = true;
  }

  private ScriptedCluster openScripted(int nodes, int width, int height) throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(nodes, true);
    open(cluster, width, height);
    awaitLeader(NodeId.of(1));
    click("show-clients");
    cluster.calm(4);
    await("the checksums", () -> isThere("ring-checksum-n1"));
    return cluster;
  }

  private List<String> checksums() {
    return IntStream.rangeClosed(1, 5)
        .mapToObj(node -> isThere("ring-checksum-n" + node) ? textOf("ring-checksum-n" + node) : "")
        .toList();
  }

  private void awaitEqualChecksums() {
    await(
        "equal checksums", () -> Set.copyOf(checksums()).size() == 1 && !checksums().contains(""));
  }

  @Test
  void damageIsSeenAndRepairedOnTheRing() throws Exception {
    open(new EmbeddedCluster(ClusterConfig.defaults(118)), 1440, 900);
    awaitEqualChecksums();

    click("quick-damage-data");
    await("the damage", () -> state().detection().replicas().damage() != null);
    NodeId wrong = state().detection().replicas().damage().damage().node();
    await("the wrong value", () -> textOf("note-" + wrong).equals("price is 900, not 100"));
    await(
        "one checksum that stands out",
        () ->
            textOf("ring-checksum-" + wrong).startsWith("≠ ")
                && Set.copyOf(checksums()).size() == 2);
    shot("first-screen-damaged");

    click("open-replicas");
    await("the replicas", () -> isThere("mend-" + wrong));
    click("show-cluster");
    click("ring-repair-" + wrong);
    await("the repair", () -> state().detection().replicas().damage().repairedMicros() != null);
    awaitEqualChecksums();
    await("a calm ring", () -> !isThere("ring-repair-" + wrong) && !isThere("open-replicas"));

    click("quick-overload");
    await("the refusals", () -> isThere("client-lost"));
    click("open-traffic");
    await("the switches", () -> isThere("degrade-shed-batch"));
  }

  @Test
  void frozenNodeOffersItsWayBackFirst() throws Exception {
    open(new EmbeddedCluster(ClusterConfig.defaults(118)), 1440, 900);
    awaitEqualChecksums();
    click("node-n3");
    click("action-freeze");
    await("its way back", () -> textOf("action-start").equals("Unfreeze n3"));

    click("action-start");

    await("that it runs", () -> !describe("n3").contains("Frozen"));
  }

  @Test
  void pageHasAtMostTwentyControlsAtRest() throws Exception {
    openScripted(5, 1440, 900);
    awaitFrames();

    assertThat(onFx(() -> controlsIn(find("console")) - controlsIn(find("rail"))))
        .isBetween(10L, 20L);
  }

  private static long controlsIn(Node part) {
    return Clipping.shownIn(part)
        .filter(node ->
            node instanceof ButtonBase
                || node instanceof ComboBoxBase<?>
                || node instanceof TextInputControl
                || "details".equals(node.getId()))
        .count();
  }

  @Test
  void sideOpensForANodeAndCloses() throws Exception {
    openScripted(5, 1440, 900);
    assertThat(isThere("side")).isFalse();

    click("node-n3");
    await("its actions", () -> isThere("action-kill") && textOf("face-name").equals("n3"));
    assertThat(isThere("log-ends")).isFalse();
    press(KeyCode.ESCAPE);
    await("the whole ring", () -> !isThere("side"));

    press(KeyCode.DIGIT2);
    await("its actions", () -> isThere("action-kill") && textOf("face-name").equals("n2"));
    click("details");
    await("the logs", () -> isThere("log-ends"));
    shot("first-screen-side");
    click("close-side");
    await("the whole ring", () -> !isThere("side"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 5, 9})
  void nineNodesReadInALowWindow(int wrong) throws Exception {
    ScriptedCluster cluster = openScripted(9, 1280, 640);
    cluster.submit(new NemesisCommand.KillNode(NodeId.of(3), 0));
    cluster.submit(NemesisCommand.ChangeState.ofPrice(NodeId.of(wrong), false));
    cluster.submit(new OperatorCommand.CompareReplicas());
    for (int node = 1; node <= 9; node++) {
      if (node != 3) {
        cluster.tell(
            new Fact.ReplicaDigest(NodeId.of(node), 9_000, (node == wrong ? "b" : "a").repeat(16)));
      }
    }
    await("its repair", () -> isThere("ring-repair-n" + wrong) && isThere("note-n" + wrong));
    assertEveryLabelIsFree("first-screen-nine-" + wrong);

    language(Language.CHINESE);
    theme(Theme.DARK);
    assertEveryLabelIsFree("first-screen-nine-zh-dark-" + wrong);
  }

  private void assertEveryLabelIsFree(String picture) throws Exception {
    awaitFrames();
    shot(picture);
    assertThat(onFx(() -> RingLabels.shownIn(find("overview"), ".card-checksum").size()))
        .isEqualTo(8);
    assertThat(onFx(() -> RingLabels.overlapsIn(find("overview")))).isEmpty();
    assertThat(onFx(() -> Clipping.in(stage().getScene()))).isEmpty();
  }
}
