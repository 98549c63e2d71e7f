package io.lifeboat.console.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.text.Text;
import org.fxmisc.flowless.VirtualFlow;

/**
 * Finds words that cannot be read: those with an ellipsis, and those beyond an edge that no
 * scrolling brings into sight. Lines of lists and tables may be cut.
 */
final class Clipping {
  private static final double TOLERANCE = 2;

  private Clipping() {}

  /** The visible nodes, in the order in which they are drawn. Call on the JavaFX thread. */
  static Stream<Node> shownIn(Node root) {
    List<Node> all = new ArrayList<>();
    collect(root, all);
    return all.stream();
  }

  private static void collect(Node node, List<Node> all) {
    if (node.isVisible()) {
      all.add(node);
      if (node instanceof Parent parent) {
        parent.getChildrenUnmodifiable().forEach(child -> collect(child, all));
      }
    }
  }

  /** One line for each clipped text. Call on the JavaFX thread. */
  static List<String> in(Scene scene) {
    // A text that was set since the last frame has not been laid out yet.
    scene.getRoot().applyCss();
    for (int pass = 0; pass < 5; pass++) {
      scene.getRoot().layout();
    }
    List<String> found = new ArrayList<>();
    shownIn(scene.getRoot())
        .forEach(node -> {
          if (node instanceof Text drawn
              && drawn.getParent() instanceof Labeled label
              && drawn.getStyleClass().contains("text")
              && label.getText() != null
              && !label.getText().isBlank()
              && !GuiTest.isInACell(label)) {
            String name = nameOf(label) + " “" + label.getText() + "”";
            if (isCut(label, drawn)) {
              found.add(name + " is cut to “" + drawn.getText() + "”");
            } else if (hidesLine(drawn)) {
              found.add(name + " hides a line");
            } else if (isBeyondAnEdge(label, drawn)) {
              found.add(name + " lies beyond an edge");
            }
          }
        });
    return found;
  }

  /** Its id, or that of the nearest ancestor with one. */
  static String nameOf(Node node) {
    Node at = node;
    while (at.getId() == null && at.getParent() != null) {
      at = at.getParent();
    }
    return at.equals(node) ? "#" + at.getId() : "in #" + at.getId();
  }

  private static boolean isCut(Labeled label, Text drawn) {
    String shown = drawn.getText();
    return shown.isEmpty() || (shown.endsWith("...") && !label.getText().endsWith("..."));
  }

  /** A label that is too low for its wrapped text may clip it without an ellipsis. */
  private static boolean hidesLine(Text drawn) {
    Node clip = drawn.getClip();
    return clip != null
        && drawn.getLayoutBounds().getHeight() - clip.getLayoutBounds().getHeight()
            >= drawn.getFont().getSize();
  }

  private static boolean isBeyondAnEdge(Labeled label, Text drawn) {
    // The shape of a badge must be whole, too.
    Node shape = label instanceof Label && label.getBackground() != null ? label : drawn;
    Bounds text = shape.localToScene(shape.getLayoutBounds());
    boolean scrollsAcross = false;
    boolean scrollsDown = false;
    for (Node at = label.getParent(); at != null; at = at.getParent()) {
      if (at.getParent() instanceof ScrollPane pane) {
        scrollsAcross |= pane.getHbarPolicy() != ScrollPane.ScrollBarPolicy.NEVER;
        scrollsDown |= pane.getVbarPolicy() != ScrollPane.ScrollBarPolicy.NEVER;
      }
      if (at instanceof VirtualFlow) {
        return false; // the editor scrolls by itself
      }
      if (at.getClip() != null || at.getParent() == null) {
        Bounds edge =
            at.localToScene(
                at.getClip() == null ? at.getLayoutBounds() : at.getClip().getBoundsInParent());
        double across = Math.max(edge.getMinX() - text.getMinX(), text.getMaxX() - edge.getMaxX());
        double down = Math.max(edge.getMinY() - text.getMinY(), text.getMaxY() - edge.getMaxY());
        if ((!scrollsAcross && across > TOLERANCE) || (!scrollsDown && down > TOLERANCE)) {
          return true;
        }
      }
    }
    return false;
  }
}
