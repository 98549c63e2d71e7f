package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;

/** Finds places for labels next to the ring's nodes, where they cover nothing. */
final class LabelPlacer {
  private static final int DIRECTIONS = 24;

  /** Distances from the mark, in order of preference. The first leaves room for a timer. */
  private static final double[] GAPS = {13, 4};

  private final RingLayout layout;
  private final Bounds area;
  private final List<Bounds> taken;

  /**
   * Starts with the parts of the ring.
   *
   * @param area labels stay inside it
   * @param taken the marks and texts that must stay visible
   */
  LabelPlacer(RingLayout layout, Bounds area, List<Bounds> taken) {
    this.layout = layout;
    this.area = area;
    this.taken = new ArrayList<>(taken);
  }

  /** Reserves a place next to the node, if possible towards the centre; empty if there is none. */
  Optional<Bounds> reserveNextTo(NodeId node, double width, double height) {
    double inwards =
        Math.atan2(layout.centreY() - layout.y(node), layout.centreX() - layout.x(node));
    for (double gap : GAPS) {
      for (int i = 0; i < DIRECTIONS; i++) {
        int turn = i % 2 == 0 ? i / 2 : -(i + 1) / 2;
        Bounds place =
            boundsInDirection(node, inwards + 2 * Math.PI * turn / DIRECTIONS, gap, width, height);
        if (area.contains(place)
            && taken.stream().noneMatch(place::intersects)
            && isNearestTo(node, place)) {
          taken.add(place);
          return Optional.of(place);
        }
      }
    }
    return Optional.empty();
  }

  /** A label that is closer to another node would be read as that node's. */
  private boolean isNearestTo(NodeId node, Bounds place) {
    double own = distance(node, place);
    return layout.places().stream().allMatch(other -> distance(other.node(), place) >= own);
  }

  private double distance(NodeId node, Bounds place) {
    double x = layout.x(node);
    double y = layout.y(node);
    return Math.hypot(
        x - Math.clamp(x, place.getMinX(), place.getMaxX()),
        y - Math.clamp(y, place.getMinY(), place.getMaxY()));
  }

  /** The nearest place in this direction that keeps the gap to the square around the mark. */
  private Bounds boundsInDirection(
      NodeId node, double angle, double gap, double width, double height) {
    double reach = layout.mark() / 2 + gap;
    double cos = Math.cos(angle);
    double sin = Math.sin(angle);
    double distance =
        Math.min((reach + width / 2) / Math.abs(cos), (reach + height / 2) / Math.abs(sin));
    return new BoundingBox(
        Math.rint(layout.x(node) + distance * cos - width / 2),
        Math.rint(layout.y(node) + distance * sin - height / 2),
        width,
        height);
  }
}
