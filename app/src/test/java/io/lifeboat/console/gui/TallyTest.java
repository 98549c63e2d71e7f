package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The votes beside candidates on the ring. */
class TallyTest extends GuiTest {
  private ScriptedCluster cluster = new ScriptedCluster(5, true);

  /** n1 is gone; these ask everybody, get one yes and one no each, and wait for the rest. */
  private void asked(int... candidates) {
    int nodes = cluster.config().nodes().size();
    cluster.tell(new Fact.NodeKilled(NodeId.of(1), null));
    for (int candidate : candidates) {
      NodeId from = NodeId.of(candidate);
      cluster.tell(new Fact.RoleChanged(from, Role.CANDIDATE, 2));
      IntStream.rangeClosed(1, nodes)
          .filter(to -> to != candidate)
          .forEach(
              to -> cluster.tell(new Fact.MessageSent(from, NodeId.of(to), MessageKind.VOTE, 2)));
      NodeId yes = NodeId.of(candidate % nodes + 1);
      cluster.tell(new Fact.MessageAnswered(from, yes, MessageKind.VOTE, 2, true));
      cluster.tell(new Fact.MessageUnanswered(from, NodeId.of(1), MessageKind.VOTE, 2));
    }
  }

  @Test
  void usesWordsWhenSpaceAllows() throws Exception {
    open(cluster, 1920, 1080);
    awaitLeader(NodeId.of(1));
    asked(3);

    await("in words", () -> isThere("tally-n3") && textOf("tally-n3").startsWith("votes: has 2"));
    shot("tally-en-light-1920x1080");
  }

  @Test
  void killedCandidateShowsNoVotes() throws Exception {
    open(cluster, 1920, 1080);
    awaitLeader(NodeId.of(1));
    asked(3);
    await("the votes", () -> isThere("tally-n3"));

    NodeId candidate = NodeId.of(3);
    cluster.tell(new Fact.NodeKilled(candidate, null));
    await("the kill", () -> state().elections().roundOf(candidate) == null);
    awaitFrames();
    assertThat(isThere("tally-n3")).isFalse();
  }

  @Test
  void talliesCoverNoNodeOnSmallRing() throws Exception {
    cluster = new ScriptedCluster(9, true);
    open(cluster, 1000, 700);
    awaitLeader(NodeId.of(1));
    press(KeyCode.SHORTCUT, KeyCode.EQUALS);
    press(KeyCode.SHORTCUT, KeyCode.EQUALS);
    asked(2, 3, 4, 5);

    await("in figures", () -> isThere("tally-n5") && textOf("tally-n5").equals("2 ▲"));
    awaitFrames();
    assertThat(onFx(() -> find("overview").lookupAll(".vote-tally"))).hasSize(4);
    assertThat(onFx(this::covered)).isEmpty();
    Label label = (Label) find("tally-n3");
    String text = "n3 requests votes, term 2: 2 granted, 5 needed\nvotes: has 2, needs 5";
    assertThat(label.getTooltip().getText()).isEqualTo(text);
    assertThat(label.getAccessibleText()).isEqualTo(text);
    shot("tally-en-light-1000x700");
    language(Language.CHINESE);
    theme(Theme.DARK);
    await("still figures", () -> textOf("tally-n3").matches("2 [票▲]"));
    shot("tally-zh-dark-1000x700");
  }

  @Test
  void omitsTalliesThatDoNotFitWithLargeText() throws Exception {
    open(cluster, 1000, 700);
    awaitLeader(NodeId.of(1));
    for (int i = 0; i < 3; i++) {
      press(KeyCode.SHORTCUT, KeyCode.EQUALS);
    }
    asked(2, 3, 4, 5);

    await("four rounds", () -> state().elections().running().size() == 4);
    awaitFrames();
    assertThat(onFx(this::covered)).isEmpty();
    shot("tally-large-1000x700");
  }

  @Test
  void talliesAvoidClientsQueueWithoutQuorum() throws Exception {
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    cluster.tell(new Fact.NodeKilled(NodeId.of(2), null));
    cluster.tell(new Fact.NodeKilled(NodeId.of(5), null));
    asked(3, 4);
    await("the votes", () -> isThere("tally-n3") && isThere("tally-n4"));

    await(
        "the queue",
        () -> {
          cluster.tell(Degradations.figures(0, 40));
          return isThere("client-lost");
        });
    awaitFrames();

    shot("tally-no-quorum");
    assertThat(onFx(() -> isThere("tally-n3") && isThere("tally-n4"))).isTrue();
    assertThat(onFx(this::covered)).isEmpty();
  }

  @Test
  void tallyDoesNotBlockMouseFromNode() throws Exception {
    open(cluster, 1000, 700);
    awaitLeader(NodeId.of(1));
    asked(3);
    await("the tally", () -> isThere("tally-n3"));
    for (int node : List.of(2, 3, 4)) {
      onFx(() -> find("node-n" + node).lookup(".role-mark")).setId("mark-" + node);
      click("mark-" + node);
      assertThat(console().display().selected()).isEqualTo(NodeId.of(node));
    }
  }

  /** The marks and texts that a tally overlaps. */
  private List<Node> covered() {
    Node ring = find("overview");
    List<Node> parts =
        Stream.of(".role-mark", ".card-note", ".client-mark", ".client-gauge")
            .flatMap(part -> ring.lookupAll(part).stream())
            .filter(GuiTest::isShown)
            .toList();
    return ring.lookupAll(".vote-tally").stream()
        .flatMap(tally -> parts.stream().filter(part -> boundsOf(tally).intersects(boundsOf(part))))
        .toList();
  }

  private static Bounds boundsOf(Node node) {
    return node.localToScene(node.getBoundsInLocal());
  }
}
