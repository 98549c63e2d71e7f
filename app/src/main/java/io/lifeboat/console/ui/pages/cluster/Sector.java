package io.lifeboat.console.ui.pages.cluster;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;

/**
 * The region of one side: a wedge of at most half a turn. It is convex, so a straight link between
 * two of its nodes stays inside.
 *
 * @param hub where all borders meet
 * @param normals a unit vector for each border, pointing inwards; none for the whole picture
 */
record Sector(PartitionSides.Group side, Point2D hub, List<Point2D> normals) {
  Sector {
    normals = List.copyOf(normals);
  }

  /** The wedge that runs clockwise from one unit vector to the other. */
  static Sector between(PartitionSides.Group side, Point2D hub, Point2D from, Point2D to) {
    return new Sector(
        side,
        hub,
        List.of(new Point2D(-from.getY(), from.getX()), new Point2D(to.getY(), -to.getX())));
  }

  /** The distance from the nearest border; negative outside. */
  double depth(Point2D point) {
    return depth(point.getX(), point.getY(), 0, 0);
  }

  /** The depth of the corner that is closest to a border. */
  double depth(Bounds box) {
    return depth(box.getCenterX(), box.getCenterY(), box.getWidth() / 2, box.getHeight() / 2);
  }

  private double depth(double x, double y, double halfWidth, double halfHeight) {
    double least = Double.POSITIVE_INFINITY;
    for (Point2D normal : normals) {
      double reach = Math.abs(normal.getX()) * halfWidth + Math.abs(normal.getY()) * halfHeight;
      least = Math.min(least, normal.dotProduct(x - hub.getX(), y - hub.getY()) - reach);
    }
    return least;
  }

  /** The corners of its part of the picture, clockwise. */
  List<Point2D> corners(Bounds area) {
    List<Point2D> corners =
        List.of(
            new Point2D(area.getMinX(), area.getMinY()),
            new Point2D(area.getMaxX(), area.getMinY()),
            new Point2D(area.getMaxX(), area.getMaxY()),
            new Point2D(area.getMinX(), area.getMaxY()));
    for (Point2D normal : normals) {
      corners = clip(corners, normal);
    }
    return corners;
  }

  private List<Point2D> clip(List<Point2D> corners, Point2D normal) {
    List<Point2D> kept = new ArrayList<>();
    for (int i = 0; i < corners.size(); i++) {
      Point2D from = corners.get(i);
      Point2D to = corners.get((i + 1) % corners.size());
      double start = from.subtract(hub).dotProduct(normal);
      double end = to.subtract(hub).dotProduct(normal);
      if (start >= 0) {
        kept.add(from);
      }
      if ((start >= 0) != (end >= 0)) {
        kept.add(from.interpolate(to, start / (start - end)));
      }
    }
    return kept;
  }

  /** Where the border with the previous side leaves the picture. */
  Point2D borderEnd(Bounds area) {
    Point2D along = new Point2D(normals.getFirst().getY(), -normals.getFirst().getX());
    double roomX = along.getX() < 0 ? hub.getX() - area.getMinX() : area.getMaxX() - hub.getX();
    double roomY = along.getY() < 0 ? hub.getY() - area.getMinY() : area.getMaxY() - hub.getY();
    return hub.add(
        along.multiply(Math.min(roomX / Math.abs(along.getX()), roomY / Math.abs(along.getY()))));
  }
}
