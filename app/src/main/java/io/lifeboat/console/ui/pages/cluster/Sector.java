package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import org.jspecify.annotations.Nullable;

/**
 * The part of the picture that belongs to one node: a wedge that reaches halfway to its neighbours.
 *
 * @param corners in order around the wedge
 */
record Sector(NodeId node, List<Corner> corners) {
  /**
   * A corner of a sector.
   *
   * @param neighbour the node behind the edge to the next corner; null at the picture's edge
   */
  record Corner(Point2D at, @Nullable NodeId neighbour) {}

  /**
   * Returns the sector of this node.
   *
   * @param directions unit vectors from the apex to all nodes
   */
  static Sector of(NodeId node, Map<NodeId, Point2D> directions, Point2D apex, Bounds area) {
    List<Corner> corners =
        List.of(
            new Corner(new Point2D(area.getMinX(), area.getMinY()), null),
            new Corner(new Point2D(area.getMaxX(), area.getMinY()), null),
            new Corner(new Point2D(area.getMaxX(), area.getMaxY()), null),
            new Corner(new Point2D(area.getMinX(), area.getMaxY()), null));
    Point2D own = Objects.requireNonNull(directions.get(node));
    for (Map.Entry<NodeId, Point2D> other : directions.entrySet()) {
      if (!other.getKey().equals(node)) {
        corners = clip(corners, apex, other.getValue().subtract(own), other.getKey());
      }
    }
    return new Sector(node, corners);
  }

  /** Cuts off what lies beyond the apex in this direction. */
  private static List<Corner> clip(List<Corner> corners, Point2D apex, Point2D away, NodeId other) {
    List<Corner> kept = new ArrayList<>();
    for (int i = 0; i < corners.size(); i++) {
      Corner from = corners.get(i);
      Point2D to = corners.get((i + 1) % corners.size()).at;
      double start = from.at.subtract(apex).dotProduct(away);
      double end = to.subtract(apex).dotProduct(away);
      if (start <= 0) {
        kept.add(from);
      }
      if ((start <= 0) != (end <= 0)) {
        Point2D crossing = from.at.interpolate(to, start / (start - end));
        kept.add(new Corner(crossing, start <= 0 ? other : from.neighbour));
      }
    }
    return kept;
  }
}
