package io.lifeboat.console.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;

/** Finds the labels on the ring that cover a mark or each other. */
final class RingLabels {
  private RingLabels() {}

  static List<String> overlapsIn(Node ring) {
    List<Node> labels =
        shownIn(
            ring,
            ".card-checksum",
            ".card-note",
            ".action-button",
            ".vote-tally",
            ".side-name",
            ".side-name-risk",
            ".client-gauge");
    List<Node> parts = new ArrayList<>(shownIn(ring, ".role-mark", ".client-mark"));
    List<String> covered = new ArrayList<>();
    for (Node label : labels) {
      parts.stream()
          .filter(part -> boundsOf(label).intersects(boundsOf(part)))
          .forEach(part -> covered.add(label + " covers " + part));
      parts.add(label);
    }
    return covered;
  }

  static List<Node> shownIn(Node ring, String... selectors) {
    return Stream.of(selectors)
        .flatMap(selector -> ring.lookupAll(selector).stream())
        .filter(GuiTest::isShown)
        .toList();
  }

  private static Bounds boundsOf(Node node) {
    return node.localToScene(node.getLayoutBounds());
  }
}
