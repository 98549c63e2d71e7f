package io.lifeboat.console.ui.kit.fx;

import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.SnapshotParameters;

/** The images in which JavaFX caches nodes. */
public final class NodeCaches {
  private NodeCaches() {}

  /** Stops caching a node and its descendants. */
  public static void turnOff(Node node) {
    node.setCache(false);
    if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(NodeCaches::turnOff);
    }
  }

  /**
   * Returns the images of a node that is about to be discarded. JavaFX would keep them until the
   * heap is full. The snapshot hands the change to the renderer, since no further frame may come.
   */
  public static void release(Node node) {
    turnOff(node);
    SnapshotParameters onePixel = new SnapshotParameters();
    onePixel.setViewport(new Rectangle2D(0, 0, 1, 1));
    node.snapshot(onePixel, null);
  }
}
