package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.shape.QuadCurve;

/**
 * Where each endpoint stands: nodes on an ellipse at fixed clock positions, n1 at twelve, the
 * client in the middle. A node's place depends on its number and the cluster's size only.
 *
 * @param mark the diameter of a follower's mark
 */
record RingLayout(List<Position> places, double centreX, double centreY, double mark) {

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

  /** The leader's mark is this much larger than the others. */
  static final double LEADER_SCALE = 1.5;

  /** The width of a node's note, in units of the text size. */
  static final double NOTE_EMS = 8.5;

  /**
   * Leaves room for a note and for the leader's mark at every place, so that no place depends on
   * the cluster's state.
   *
   * @param em the text size in pixels
   */
  static RingLayout of(int nodes, double width, double height, double em) {
    boolean crowded = nodes > 6;
    double mark = Math.clamp(Math.min(width * 0.7, height) / (crowded ? 8.5 : 6.2), 32, 140);
    double reach = mark * (LEADER_SCALE / 2 + 0.12);
    double top = reach + (crowded ? em : 0);
    double room = Math.max(mark, height - top - reach);
    // An odd number of nodes leaves six o'clock empty, so the ring can sit lower.
    double lowest = nodes % 2 == 0 ? 1 : nodes == 1 ? 0.4 : Math.cos(Math.PI / nodes);
    double radiusY = room / (1 + lowest);
    // A low ring uses more of the width, so that its nodes stay apart.
    double radiusX =
        Math.min(
            Math.max(mark * 2, width / 2 - NOTE_EMS * em - reach), radiusY * (crowded ? 2 : 1.55));
    double centreX = width / 2;
    double centreY = top + radiusY;
    List<Position> places = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      double angle = 2 * Math.PI * i / nodes;
      double sine = Math.sin(angle);
      Side side = sine < -0.1 ? Side.LEFT : Side.RIGHT;
      if (i == 0 && crowded) {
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

  double x(NodeId endpoint) {
    return endpoint.isClient() ? centreX : places.get(endpoint.number() - 1).x();
  }

  double y(NodeId endpoint) {
    return endpoint.isClient() ? centreY : places.get(endpoint.number() - 1).y();
  }

  Point2D point(NodeId endpoint) {
    return new Point2D(x(endpoint), y(endpoint));
  }

  boolean hasPosition(NodeId endpoint) {
    return endpoint.isClient() || endpoint.number() <= places.size();
  }

  /** How far the line between two nodes bends aside, so that it does not run through the client. */
  double bend(NodeId a, NodeId b) {
    if (a.isClient() || b.isClient() || places.size() < 2) {
      return 0;
    }
    boolean opposite = Math.abs(a.number() - b.number()) * 2 == places.size();
    return opposite ? mark * (a.compareTo(b) < 0 ? 1.1 : -1.1) : 0;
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
