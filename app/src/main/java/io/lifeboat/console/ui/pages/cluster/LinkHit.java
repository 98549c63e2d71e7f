package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.pages.cluster.RingViewModel.Edge;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Point2D;

/**
 * Finds the link under the pointer.
 *
 * @param distance from the link, in pixels
 */
record LinkHit(Edge edge, double distance) {

  /** The hit distance on each side of a link, in pixels. */
  static final double REACH = 7;

  private static final int PIECES = 24;

  /** The nearest link within reach. Near a node, the node takes priority. */
  static Optional<LinkHit> at(RingLayout layout, List<Edge> edges, double x, double y) {
    LinkHit nearest = null;
    for (Edge edge : edges) {
      if (layout.hasPosition(edge.a())
          && layout.hasPosition(edge.b())
          && !isNear(layout, edge.a(), x, y)
          && !isNear(layout, edge.b(), x, y)) {
        double distance = distance(layout, edge, x, y);
        if (distance <= REACH && (nearest == null || distance < nearest.distance())) {
          nearest = new LinkHit(edge, distance);
        }
      }
    }
    return Optional.ofNullable(nearest);
  }

  private static boolean isNear(RingLayout layout, NodeId endpoint, double x, double y) {
    double radius = layout.mark() * (endpoint.isClient() ? 0.35 : 0.55);
    return Math.hypot(x - layout.x(endpoint), y - layout.y(endpoint)) <= radius;
  }

  private static double distance(RingLayout layout, Edge edge, double x, double y) {
    double least = Double.MAX_VALUE;
    Point2D pointer = new Point2D(x, y);
    Point2D from = layout.point(edge.a());
    for (int i = 1; i <= PIECES; i++) {
      double at = (double) i / PIECES;
      Point2D to =
          new Point2D(layout.pointX(edge.a(), edge.b(), at), layout.pointY(edge.a(), edge.b(), at));
      least = Math.min(least, distanceToSegment(pointer, from, to));
      from = to;
    }
    return least;
  }

  static double distanceToSegment(Point2D point, Point2D from, Point2D to) {
    Point2D way = to.subtract(from);
    double squared = way.dotProduct(way);
    double at = squared == 0 ? 0 : point.subtract(from).dotProduct(way) / squared;
    return point.distance(from.interpolate(to, Math.clamp(at, 0.0, 1.0)));
  }
}
