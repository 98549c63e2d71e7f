package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;

/**
 * Finds the client's place in a partition: on the side that it reaches, or on the border if it
 * reaches several. It stays as close to the middle of the ring as it can.
 */
final class ClientPlacer {
  /** The size of the client's mark in any language, in units of the text size. */
  private static final double WIDTH = 4.4;

  private static final double HEIGHT = 2;
  private static final int STEPS = 18;

  private final RingLayout ring;
  private final List<Sector> sectors;
  private final List<Sector> reached;
  private final Bounds area;
  private final double em;

  ClientPlacer(RingLayout ring, List<Sector> sectors, Bounds area, double em) {
    this.ring = ring;
    this.sectors = sectors;
    this.reached =
        sectors.stream().filter(each -> each.side().endpoints().contains(NodeId.CLIENT)).toList();
    this.area = area;
    this.em = em;
  }

  /** The room that the client's mark takes at this point. */
  static Bounds boxAt(Point2D point, double em) {
    return new BoundingBox(
        point.getX() - WIDTH * em / 2, point.getY() - HEIGHT * em / 2, WIDTH * em, HEIGHT * em);
  }

  /** Empty if every such place is too close to a node. */
  Optional<Point2D> find() {
    Point2D middle = ring.point(NodeId.CLIENT);
    Point2D best = null;
    double least = Double.POSITIVE_INFINITY;
    for (Point2D point : reached.size() > 1 ? pointsOnBorders() : pointsAround(middle)) {
      double cost = point.distance(middle);
      if (cost < least && isAllowed(point)) {
        cost += costOfCoveredLinks(point);
        if (cost < least) {
          least = cost;
          best = point;
        }
      }
    }
    return Optional.ofNullable(best);
  }

  private List<Point2D> pointsOnBorders() {
    List<Point2D> points = new ArrayList<>();
    for (Sector sector : sectors) {
      for (int i = 0; i < STEPS; i++) {
        points.add(sector.hub().interpolate(sector.borderEnd(area), (double) i / STEPS));
      }
    }
    return points;
  }

  /** A grid over the picture. The middle comes first, so that most points need no closer look. */
  private List<Point2D> pointsAround(Point2D middle) {
    List<Point2D> points = new ArrayList<>(List.of(middle));
    for (int row = -STEPS; row <= STEPS; row++) {
      for (int column = -STEPS; column <= STEPS; column++) {
        points.add(
            middle.add(
                Math.rint(area.getWidth() / 2 * column / STEPS),
                Math.rint(area.getHeight() / 2 * row / STEPS)));
      }
    }
    return points;
  }

  private boolean isAllowed(Point2D point) {
    Bounds box = boxAt(point, em);
    boolean isOnItsSide =
        reached.size() > 1
            ? reached.stream().allMatch(sector -> sector.depth(point) > -0.01)
            : (reached.isEmpty() ? sectors : reached)
                .stream().anyMatch(sector -> sector.depth(box) >= em / 2);
    double clear = ring.mark() * RingLayout.LEADER_SCALE / 2 + em / 2;
    return isOnItsSide
        && area.contains(box)
        && ring.places().stream().allMatch(place -> ring.distance(place.node(), box) >= clear);
  }

  /** A link that runs under the client would look like two links of the client. */
  private double costOfCoveredLinks(Point2D point) {
    double cost = 0;
    for (Sector sector : sectors) {
      List<Point2D> ends =
          sector.side().endpoints().stream()
              .filter(each -> !each.isClient() && ring.hasPosition(each))
              .map(ring::point)
              .toList();
      for (int i = 0; i < ends.size(); i++) {
        for (Point2D other : ends.subList(0, i)) {
          double distance = LinkHit.distanceToSegment(point, ends.get(i), other);
          if (distance <= RingLayout.ON_CLIENT) {
            // The link would bend around the client, perhaps across a border.
            return Double.POSITIVE_INFINITY;
          }
          cost += 6 * Math.max(0, HEIGHT * em * 0.7 - distance);
        }
      }
    }
    return cost;
  }
}
