package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.shape.QuadCurve;

/**
 * Where each endpoint stands: nodes on an ellipse, usually at clock positions with n1 at twelve and
 * the client in the middle. Only a partition changes that, through {@link SplitLayout}.
 *
 * @param places in the order of the nodes' numbers
 * @param mark the diameter of a follower's mark
 * @param isGrid whether the nodes stand in the grids of a {@link SiteLayout} instead
 */
record RingLayout(
    List<Position> places, double clientX, double clientY, double mark, boolean isGrid) {
  static final RingLayout EMPTY = new RingLayout(List.of(), 0, 0, 40);

  /** The side of the mark on which the labels go, away from the centre. */
  enum Side {
    LEFT,
    RIGHT,
    ABOVE
  }

  /** One node's place: the middle of its mark. */
  record Position(NodeId node, double x, double y, Side side) {}

  RingLayout {
    places = List.copyOf(places);
  }

  RingLayout(List<Position> places, double clientX, double clientY, double mark) {
    this(places, clientX, clientY, mark, false);
  }

  /** The leader's mark is this much larger than the others. */
  static final double LEADER_SCALE = 1.5;

  /** The width of a node's note, in units of the text size. */
  static final double NOTE_EMS = 8.5;

  /** The height of the checksum below a node, in units of the text size. */
  private static final double CHECKSUM_EMS = 1.7;

  /** A link whose middle is this close to the client bends around it. It allows for rounding. */
  static final double ON_CLIENT = 2;

  /**
   * The usual ring. It leaves room for the labels and for the leader's mark at every place, so that
   * no place depends on a node's state.
   *
   * @param em the text size in pixels
   */
  static RingLayout of(int nodes, double width, double height, double em) {
    return of(
        IntStream.range(0, nodes).mapToDouble(i -> 2 * Math.PI * i / nodes).toArray(),
        width,
        height,
        em);
  }

  /** A ring with the nodes at these angles, clockwise from twelve o'clock. */
  static RingLayout of(double[] angles, double width, double height, double em) {
    int nodes = angles.length;
    boolean crowded = nodes > 6;
    double mark = Math.clamp(Math.min(width * 0.7, height) / (crowded ? 8.5 : 6.2), 32, 140);
    double reach = mark * (LEADER_SCALE / 2 + 0.12);
    double top = reach + (crowded ? em : 0);
    double room = Math.max(mark, height - top - reach - CHECKSUM_EMS * em);
    // An odd number of nodes leaves six o'clock empty, so the ring can sit lower.
    double lowest = Math.max(0.4, Arrays.stream(angles).map(a -> -Math.cos(a)).max().orElse(1));
    double radiusY = room / (1 + lowest);
    // A low ring uses more of the width, so that its nodes stay apart.
    double radiusX =
        Math.min(
            Math.max(mark * 2, width / 2 - NOTE_EMS * em - reach),
            Math.max(radiusY * (crowded ? 2 : 1.55), (crowded ? 24 : 17) * em));
    double centreX = width / 2;
    double centreY = top + radiusY;
    List<Position> places = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      double angle = angles[i];
      double sine = Math.sin(angle);
      Side side = sine < -0.1 ? Side.LEFT : Side.RIGHT;
      if (crowded && Math.cos(angle) > 0.98) {
        side = Side.ABOVE;
      }
      places.add(
          new Position(
              NodeId.of(i + 1),
              Math.round(centreX + radiusX * sine),
              Math.round(centreY - radiusY * Math.cos(angle)),
              side));
    }
    return new RingLayout(places, Math.round(centreX), Math.round(centreY), Math.round(mark));
  }

  RingLayout withClient(Point2D point) {
    return new RingLayout(places, point.getX(), point.getY(), mark);
  }

  /**
   * A moment of the slide to another layout of the same nodes. Each node keeps to the right of its
   * way, so that two that swap places pass each other.
   *
   * @param progress from 0 to 1
   */
  RingLayout towards(RingLayout target, double progress) {
    if (progress >= 1) {
      return target;
    }
    double eased = progress * progress * (3 - 2 * progress);
    List<Position> moved = new ArrayList<>();
    for (Position end : target.places) {
      Point2D start = point(end.node());
      Point2D way = target.point(end.node()).subtract(start);
      double aside = Math.min(way.magnitude() / 3, mark * 0.65) * Math.sin(Math.PI * eased);
      Point2D at =
          start
              .add(way.multiply(eased))
              .add(new Point2D(-way.getY(), way.getX()).normalize().multiply(aside));
      moved.add(new Position(end.node(), at.getX(), at.getY(), end.side()));
    }
    Point2D client = point(NodeId.CLIENT).interpolate(target.point(NodeId.CLIENT), eased);
    return new RingLayout(moved, client.getX(), client.getY(), target.mark, target.isGrid);
  }

  /** The nodes as they stand, clockwise from n1. */
  List<NodeId> clockwise() {
    if (places.isEmpty()) {
      return List.of();
    }
    double x = places.stream().mapToDouble(Position::x).average().orElseThrow();
    double y = places.stream().mapToDouble(Position::y).average().orElseThrow();
    double first = Math.atan2(places.getFirst().y() - y, places.getFirst().x() - x);
    Comparator<Position> byAngle =
        Comparator.comparingDouble(place -> {
          double angle = Math.atan2(place.y() - y, place.x() - x) - first;
          return angle < 0 ? angle + 2 * Math.PI : angle;
        });
    return places.stream().sorted(byAngle).map(Position::node).toList();
  }

  /** The distance from the middle of a mark to the nearest point of a box. */
  double distance(NodeId endpoint, Bounds box) {
    double x = x(endpoint);
    double y = y(endpoint);
    return Math.hypot(
        x - Math.clamp(x, box.getMinX(), box.getMaxX()),
        y - Math.clamp(y, box.getMinY(), box.getMaxY()));
  }

  Position place(NodeId node) {
    return places.get(node.number() - 1);
  }

  double x(NodeId endpoint) {
    return endpoint.isClient() ? clientX : place(endpoint).x();
  }

  double y(NodeId endpoint) {
    return endpoint.isClient() ? clientY : place(endpoint).y();
  }

  Point2D point(NodeId endpoint) {
    return new Point2D(x(endpoint), y(endpoint));
  }

  boolean hasPosition(NodeId endpoint) {
    return endpoint.isClient() || endpoint.number() <= places.size();
  }

  /** How far the line between two nodes bends aside, so that it runs through no other endpoint. */
  double bend(NodeId a, NodeId b) {
    if (isGrid) {
      return isBlocked(a, b) ? mark * (a.compareTo(b) < 0 ? -1.6 : 1.6) : 0;
    }
    if (a.isClient() || b.isClient() || places.size() < 2) {
      return 0;
    }
    boolean opposite = point(a).midpoint(point(b)).distance(clientX, clientY) <= ON_CLIENT;
    return opposite ? mark * (a.compareTo(b) < 0 ? 1.1 : -1.1) : 0;
  }

  private boolean isBlocked(NodeId a, NodeId b) {
    Point2D from = point(a);
    Point2D way = point(b).subtract(from);
    for (Position other : places) {
      Point2D offset = new Point2D(other.x(), other.y()).subtract(from);
      double along = offset.dotProduct(way) / way.dotProduct(way);
      boolean isEnd = other.node().equals(a) || other.node().equals(b);
      if (!isEnd && along > 0 && along < 1 && offset.distance(way.multiply(along)) < mark * 0.4) {
        return true;
      }
    }
    return false;
  }

  /** A point of the line from {@code a} to {@code b}, {@code at} from 0 to 1. */
  double pointX(NodeId a, NodeId b, double at) {
    return quadratic(x(a), controlX(a, b), x(b), at);
  }

  double pointY(NodeId a, NodeId b, double at) {
    return quadratic(y(a), controlY(a, b), y(b), at);
  }

  double controlX(NodeId a, NodeId b) {
    double length = Math.hypot(x(b) - x(a), y(b) - y(a));
    return (x(a) + x(b)) / 2 + (length == 0 ? 0 : bend(a, b) * (y(a) - y(b)) / length);
  }

  double controlY(NodeId a, NodeId b) {
    double length = Math.hypot(x(b) - x(a), y(b) - y(a));
    return (y(a) + y(b)) / 2 + (length == 0 ? 0 : bend(a, b) * (x(b) - x(a)) / length);
  }

  QuadCurve curve(NodeId a, NodeId b) {
    return new QuadCurve(x(a), y(a), controlX(a, b), controlY(a, b), x(b), y(b));
  }

  private static double quadratic(double from, double control, double to, double at) {
    double rest = 1 - at;
    return rest * rest * from + 2 * rest * at * control + at * at * to;
  }
}
