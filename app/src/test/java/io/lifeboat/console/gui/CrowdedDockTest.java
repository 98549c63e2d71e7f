package io.lifeboat.console.gui;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.SnapshotParameters;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.IndexedCell;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.image.PixelReader;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import org.junit.jupiter.api.Test;

/** Timeline and events in the low dock of a small window, after several faults and elections. */
class CrowdedDockTest extends GuiTest {
  private void openAfterTurmoil(int nodes, String tab) throws Exception {
    ScriptedCluster cluster = new ScriptedCluster(nodes, true);
    open(cluster, 1280, 640);
    awaitLeader(NodeId.of(1));
    Turmoil.play(cluster);
    awaitLeader(Turmoil.LAST_LEADER);
    click("show-" + tab);
    awaitFrames();
  }

  private boolean timelineScrolls() {
    return find("timeline").lookup(".scroll-bar").isVisible();
  }

  private void awaitLastLane(String node) {
    hoverAt("timeline", 0.3, 0.78);
    await(
        "the lane of " + node,
        () -> String.valueOf(find("timeline").getAccessibleHelp()).contains("\n" + node + " is "));
  }

  private String legend() {
    String all = find("timeline").getAccessibleText();
    return all.substring(all.indexOf("Legend: "));
  }

  @Test
  void timelineShowsFiveNodesAndNamesItsMarks() throws Exception {
    openAfterTurmoil(5, "timeline");

    assertThat(onFx(this::timelineScrolls)).isFalse();
    awaitLastLane("n5");
    assertThat(onFx(this::legend))
        .contains("Command", "Asks for votes", "All links cut", "Some links cut", "Candidate")
        .as("neither what has its words on a band, nor what is not in sight")
        .doesNotContain("Killed", "Follower", "Repair");
  }

  @Test
  void timelineScrollsByLanesToSelectedNode() throws Exception {
    openAfterTurmoil(9, "timeline");
    assertThat(onFx(this::timelineScrolls)).isTrue();
    awaitLastLane("n5");

    press(KeyCode.DIGIT8);
    awaitLastLane("n8");

    hoverAt("timeline", 0.02, 0.5);
    turnWheel(10);
    awaitLastLane("n9");
  }

  @Test
  void timelineLeavesNothingBehindItsScrollBar() throws Exception {
    openAfterTurmoil(9, "timeline");
    Canvas canvas = (Canvas) find("timeline").lookup("Canvas");
    SnapshotParameters transparent = new SnapshotParameters();
    transparent.setFill(Color.TRANSPARENT);

    Bounds bar = onFx(() -> find("timeline").lookup(".scroll-bar").getBoundsInParent());
    PixelReader pixels = onFx(() -> canvas.snapshot(transparent, null)).getPixelReader();

    assertThat(
            IntStream.range(0, (int) bar.getHeight())
                .map(y -> pixels.getArgb((int) bar.getCenterX(), y)))
        .containsOnly(0);
  }

  private List<IndexedCell<?>> cellsInSight() {
    VirtualFlow<?> flow = (VirtualFlow<?>) find("occurrence-list").lookup(".virtual-flow");
    return IntStream.rangeClosed(
            flow.getFirstVisibleCell().getIndex(), flow.getLastVisibleCell().getIndex())
        .<IndexedCell<?>>mapToObj(flow::getVisibleCell)
        .toList();
  }

  private boolean showsWholeRows() {
    double height = ((Region) find("occurrence-list").lookup(".virtual-flow")).getHeight();
    return cellsInSight().stream()
        .allMatch(cell -> Stream.of(0.0, height).noneMatch(edge -> isCut(cell, edge)));
  }

  private static boolean isCut(IndexedCell<?> cell, double edge) {
    return cell.getLayoutY() < edge - 1 && edge + 1 < cell.getLayoutY() + cell.getHeight();
  }

  @Test
  void eventsKeepWholeRowsWhileScrolledAndResized() throws Exception {
    openAfterTurmoil(9, "occurrences");
    assertThat(
            onFx(() ->
                Clipping.shownIn(find("occurrences").lookup(".event-legend"))
                    .filter(Label.class::isInstance)
                    .map(label -> ((Label) label).getText())
                    .toList()))
        .containsExactly("▲", "Problem", "◆", "Notice");
    click("occurrence-filter");
    type("n2");
    await("the count", () -> isThere("occurrence-count"));
    await("the newest rows", () -> cellsInSight().size() >= 5 && showsWholeRows());

    int first = onFx(() -> cellsInSight().getFirst().getIndex());
    hover("occurrence-list");
    turnWheel(-1);
    await("earlier rows", () -> cellsInSight().getFirst().getIndex() < first && showsWholeRows());
    assertThat(onFx(() -> ((ToggleButton) find("follow")).isSelected())).isFalse();

    size(1280, 833);
    await("more rows", () -> cellsInSight().size() >= 7 && showsWholeRows());
  }
}
