package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand.IsolateNode;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.NemesisCommand.PartitionNodes;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.Degradations;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.ui.kit.theme.Theme;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ring during a partition whose sides are not neighbours. */
class SplitWindowTest extends GuiTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final NodeId N4 = NodeId.of(4);
  private static final NodeId N5 = NodeId.of(5);

  private ScriptedCluster openWithLeaderN5(int nodes, int width, int height) throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(nodes, true);
    open(cluster, width, height);
    awaitLeader(N1);
    cluster.tell(new Fact.RoleChanged(N1, Role.FOLLOWER, 2));
    cluster.elect(N5);
    cluster.calm(4);
    awaitLeader(N5);
    awaitFrames();
    return cluster;
  }

  private static void cutOffN1AndN4(ScriptedCluster cluster, boolean fromClient) {
    Set<NodeId> others = new TreeSet<>(cluster.config().nodes());
    others.removeAll(Set.of(N1, N4));
    if (fromClient) {
      others.add(NodeId.CLIENT);
    }
    cluster.submit(new PartitionNodes(Set.of(N1, N4), others, 0));
  }

  @Test
  void nodesSlideToTheirSideAndBack() throws Exception {
    ScriptedCluster cluster = openWithLeaderN5(5, 1440, 900);
    List<Point2D> usual = onFx(this::places);
    List<Double> way = new ArrayList<>();
    onFx(() -> find("node-n1").layoutYProperty().subscribe((_, y) -> way.add(y.doubleValue())));

    cutOffN1AndN4(cluster, /* fromClient= */ true);
    await("the sides", () -> isThere("side-n1") && isThere("side-n2"));
    pointAtRest("n1", () -> middleOf("node-n1"));
    List<Point2D> split = onFx(this::places);
    assertThat(split).isNotEqualTo(usual);
    clickAt(split.get(4), MouseButton.PRIMARY);
    await("n5 is selected", () -> N5.equals(console().display().selected()));
    focus("node-n1");
    List<String> order = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      press(KeyCode.TAB);
      order.add(onFx(() -> stage().getScene().getFocusOwner().getId()));
    }
    assertThat(order.indexOf("node-n4")).as("n4 is next to n1 in %s", order).isIn(0, 3);
    assertThat(onFx(way::size)).as("steps of the slide").isGreaterThan(1);

    onFx(() -> {
      console().display().reduceMotionProperty().set(true);
      way.clear();
      return null;
    });
    click("heal-all");
    await("the usual ring", () -> !isThere("side-n1") && places().equals(usual));
    assertThat(onFx(way::size)).as("steps with reduced motion").isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"5, 1280, 640, true", "5, 1440, 900, true", "9, 1280, 640, false"})
  void labelsOfSeveralFaultsCoverNothing(int nodes, int width, int height, boolean fromClient)
      throws Exception {
    ScriptedCluster cluster = openWithLeaderN5(nodes, width, height);
    onFx(() -> {
      console().display().reduceMotionProperty().set(true);
      return null;
    });
    String name = "split-" + nodes + "-" + width;
    cutOffN1AndN4(cluster, fromClient);
    askForPreVotes(cluster, N1, N4);
    askForPreVotes(cluster, N4, N1);
    await("two sides", () -> isThere("side-n1") && isThere("side-n2") && isThere("tally-n4"));
    assertNothingIsCovered(name + "-two-en-light");

    cluster.submit(new IsolateNode(N3, 0));
    cluster.submit(new KillNode(N2, 0));
    cluster.calm(4);
    askForPreVotes(cluster, N1, N4);
    askForPreVotes(cluster, N4, N1);
    await("three sides", () -> isThere("side-n3") && isThere("note-n2") && isThere("note-n3"));
    await(
        "the queue",
        () -> {
          cluster.tell(Degradations.figures(0, 40));
          return isThere("client-lost");
        });
    theme(Theme.DARK);
    assertNothingIsCovered(name + "-three-en-dark");
    language(Language.CHINESE);
    assertNothingIsCovered(name + "-three-zh-dark");
    theme(Theme.LIGHT);
    press(KeyCode.SHORTCUT, KeyCode.P);
    await("the stage", () -> console().display().presentingProperty().get());
    assertNothingIsCovered(name + "-stage-zh-light");
  }

  private static void askForPreVotes(ScriptedCluster cluster, NodeId from, NodeId granting) {
    cluster.config().nodes().stream()
        .filter(to -> !to.equals(from))
        .forEach(to -> cluster.tell(new Fact.MessageSent(from, to, MessageKind.POLL, 3)));
    cluster.tell(new Fact.MessageAnswered(from, granting, MessageKind.POLL, 3, true));
  }

  private List<Point2D> places() {
    return IntStream.rangeClosed(1, 5).mapToObj(i -> middleOf("node-n" + i)).toList();
  }

  private Point2D middleOf(String id) {
    Bounds bounds = find(id).getLayoutBounds();
    return find(id).localToScreen(bounds.getCenterX(), bounds.getCenterY());
  }

  private void assertNothingIsCovered(String picture) throws Exception {
    awaitFrames();
    shot(picture);
    assertThat(onFx(() -> RingLabels.overlapsIn(find("overview")))).as(picture).isEmpty();
  }
}
