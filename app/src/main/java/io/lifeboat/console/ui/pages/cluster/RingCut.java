package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The two sides of a line across the ring. The line extends beyond its ends. Side A is on the left
 * in the direction of drawing.
 *
 * @param touched those whose marks the line runs through: it must be drawn between the marks
 */
record RingCut(Set<NodeId> sideA, Set<NodeId> sideB, Set<NodeId> touched) {

  /** The minimum length in pixels. A shorter drag is treated as accidental. */
  static final double SHORTEST = 24;

  /** The client's mark is a box: half its height, in marks of a node. */
  private static final double CLIENT_SHARE = 0.28;

  RingCut {
    sideA = Collections.unmodifiableSet(new TreeSet<>(sideA));
    sideB = Collections.unmodifiableSet(new TreeSet<>(sideB));
    touched = Collections.unmodifiableSet(new TreeSet<>(touched));
  }

  /** A line from where the mouse was pressed to where it is. */
  record Stroke(double fromX, double fromY, double toX, double toY) {
    double length() {
      return Math.hypot(toX - fromX, toY - fromY);
    }

    boolean isLongEnough() {
      return length() >= SHORTEST;
    }

    /** The signed distance of a point from the line, negative on the left. */
    double distance(double x, double y) {
      double dx = toX - fromX;
      double dy = toY - fromY;
      return (dx * (y - fromY) - dy * (x - fromX)) / length();
    }
  }

  /** Sorts the endpoints by the side of the line on which their marks are drawn. */
  static RingCut of(RingLayout layout, Collection<NodeId> endpoints, Stroke line) {
    Set<NodeId> a = new TreeSet<>();
    Set<NodeId> b = new TreeSet<>();
    Set<NodeId> touched = new TreeSet<>();
    for (NodeId endpoint : endpoints) {
      double distance = line.distance(layout.x(endpoint), layout.y(endpoint));
      double radius = layout.mark() * (endpoint.isClient() ? CLIENT_SHARE : 0.5);
      if (Math.abs(distance) <= radius) {
        touched.add(endpoint);
      } else if (distance < 0) {
        a.add(endpoint);
      } else {
        b.add(endpoint);
      }
    }
    return new RingCut(a, b, touched);
  }

  /** Whether both sides have endpoints and the line touches none. */
  boolean isPartition() {
    return touched.isEmpty() && !sideA.isEmpty() && !sideB.isEmpty();
  }
}
