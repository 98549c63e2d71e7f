package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.pages.cluster.RingLayout.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;

/**
 * Finds places for the ring's labels, where they cover nothing. A label that asks earlier gets the
 * better place, and one that finds none is left out.
 */
final class LabelPlacer {
  /** Steps from the preferred direction. Right angles come first: they are closest to the mark. */
  private static final int[] TURNS = {
    0, -6, 6, -1, 1, -2, 2, -3, 3, -4, 4, -5, 5, -7, 7, -8, 8, -9, 9, -10, 10, -11, 11, 12
  };

  private static final int STEPS = 20;

  /** The distance of a free label from the edge of the picture. */
  private static final double INSET = 10;

  /** The least distance of a label from a border. */
  private static final double MARGIN = 4;

  private final SplitLayout split;
  private final RingLayout layout;
  private final Bounds area;
  private final List<Bounds> taken;

  /**
   * Starts with the parts of the ring.
   *
   * @param area labels stay inside it
   * @param taken the marks and texts that must stay visible
   */
  LabelPlacer(SplitLayout split, Bounds area, List<Bounds> taken) {
    this.split = split;
    this.layout = split.ring();
    this.area = area;
    this.taken = new ArrayList<>(taken);
  }

  /** The parts of the ring, and the labels so far. */
  List<Bounds> taken() {
    return List.copyOf(taken);
  }

  /**
   * Reserves a place for a node's note, if possible outside the ring. It crosses a border only if
   * it would otherwise be left out.
   *
   * @param reach how far it stays from the middle of the node, in both directions
   * @param sizes the ways to wrap it, in order of preference
   */
  Optional<Bounds> reserveNote(Position place, Dimension2D reach, List<Dimension2D> sizes) {
    double outwards = outwards(place);
    NodeId node = place.node();
    return reserveAround(node, outwards, reach, sizes, box -> isOnSideOf(node, box))
        .or(() -> reserveAround(node, outwards, reach, sizes, _ -> true));
  }

  /** Reserves the place below a node, or else another one at this distance from its middle. */
  Optional<Bounds> reserveBelow(NodeId node, double reach, Dimension2D size) {
    return reserveAround(
        node, Math.PI / 2, new Dimension2D(reach, reach), List.of(size), _ -> true);
  }

  /** Like {@link #reserveBelow}, but it prefers the place above. */
  Optional<Bounds> reserveAbove(NodeId node, double reach, Dimension2D size) {
    return reserveAround(
        node, -Math.PI / 2, new Dimension2D(reach, reach), List.of(size), _ -> true);
  }

  /**
   * Reserves a place for a node's votes on its side. They prefer the middle of the ring, except in
   * a partition, where a small side has room only outside its links.
   */
  Optional<Bounds> reserveTally(NodeId node, Dimension2D size) {
    double preferred = split.sectors().size() > 1 ? outwards(layout.place(node)) : inwards(node);
    // Outside a timer, close to a follower, and outside a candidate that has become the leader.
    for (double radius : new double[] {0.64, 0.5, RingLayout.LEADER_SCALE / 2}) {
      double reach = layout.mark() * radius + 4;
      Optional<Bounds> found =
          reserveAround(
              node,
              preferred,
              new Dimension2D(reach, reach),
              List.of(size),
              box -> isOnSideOf(node, box));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /** Reserves the place in a region that is nearest to a corner of the picture. */
  Optional<Bounds> reserveName(Sector sector, Dimension2D size) {
    return reserveCheapest(size, box -> sector.depth(box) >= MARGIN, this::cornerDistance);
  }

  /** Reserves the first of these places that is free, or else the first. */
  Bounds reserveFirstFree(List<Bounds> places) {
    Bounds place = places.stream().filter(this::isFree).findFirst().orElse(places.getFirst());
    taken.add(place);
    return place;
  }

  /** Reserves this place, or else the nearest free one. */
  Optional<Bounds> reserveNear(Bounds wanted) {
    return reserveNear(wanted, _ -> true);
  }

  /** Reserves this place, or else the nearest free one, on the side of this endpoint. */
  Optional<Bounds> reserveNear(Bounds wanted, NodeId owner) {
    return reserveNear(wanted, box -> isOnSideOf(owner, box));
  }

  private Optional<Bounds> reserveNear(Bounds wanted, Predicate<Bounds> isAllowed) {
    if (area.contains(wanted) && isFree(wanted) && isAllowed.test(wanted)) {
      taken.add(wanted);
      return Optional.of(wanted);
    }
    return reserveCheapest(
        new Dimension2D(wanted.getWidth(), wanted.getHeight()),
        isAllowed,
        box -> Math.hypot(box.getMinX() - wanted.getMinX(), box.getMinY() - wanted.getMinY()));
  }

  /** The upper left corner of a label that follows a sliding endpoint. It stops at the edge. */
  Point2D cornerAfterShift(Bounds place, Point2D shift) {
    double x = Math.min(place.getMinX() + shift.getX(), area.getMaxX() - place.getWidth());
    double y = Math.min(place.getMinY() + shift.getY(), area.getMaxY() - place.getHeight());
    return new Point2D(Math.max(area.getMinX(), x), Math.max(area.getMinY(), y));
  }

  private static double outwards(Position place) {
    return switch (place.side()) {
      case LEFT -> Math.PI;
      case RIGHT -> 0;
      case ABOVE -> -Math.PI / 2;
    };
  }

  /** Rounded to a right angle, because a label at a corner of a mark is further away from it. */
  private double inwards(NodeId node) {
    double angle = Math.atan2(layout.clientY() - layout.y(node), layout.clientX() - layout.x(node));
    return Math.rint(angle / (Math.PI / 2)) * (Math.PI / 2);
  }

  private Optional<Bounds> reserveAround(
      NodeId node,
      double preferred,
      Dimension2D reach,
      List<Dimension2D> sizes,
      Predicate<Bounds> isAllowed) {
    for (int turn : TURNS) {
      for (Dimension2D size : sizes) {
        Bounds place =
            inDirection(node, preferred + 2 * Math.PI * turn / TURNS.length, reach, size);
        if (area.contains(place)
            && isFree(place)
            && isNearestTo(node, place)
            && isAllowed.test(place)) {
          taken.add(place);
          return Optional.of(place);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Bounds> reserveCheapest(
      Dimension2D size, Predicate<Bounds> isAllowed, ToDoubleFunction<Bounds> cost) {
    double spareX = area.getWidth() - size.getWidth() - 2 * INSET;
    double spareY = area.getHeight() - size.getHeight() - 2 * INSET;
    Bounds best = null;
    double least = Double.POSITIVE_INFINITY;
    for (int row = 0; row <= STEPS; row++) {
      for (int column = 0; column <= STEPS; column++) {
        Bounds place =
            new BoundingBox(
                Math.rint(area.getMinX() + INSET + spareX * column / STEPS),
                Math.rint(area.getMinY() + INSET + spareY * row / STEPS),
                size.getWidth(),
                size.getHeight());
        double price = cost.applyAsDouble(place);
        if (price < least && area.contains(place) && isAllowed.test(place) && isFree(place)) {
          least = price;
          best = place;
        }
      }
    }
    Optional<Bounds> found = Optional.ofNullable(best);
    found.ifPresent(taken::add);
    return found;
  }

  private boolean isFree(Bounds place) {
    return taken.stream().noneMatch(place::intersects);
  }

  private boolean isOnSideOf(NodeId node, Bounds place) {
    return split.sectorOf(node).map(sector -> sector.depth(place) >= MARGIN).orElse(true);
  }

  /** A label that is closer to another node would be read as that node's. */
  private boolean isNearestTo(NodeId node, Bounds place) {
    double own = layout.distance(node, place);
    return layout.places().stream().allMatch(other -> layout.distance(other.node(), place) >= own);
  }

  /** The upper corners are preferred. */
  private double cornerDistance(Bounds place) {
    double x = Math.min(place.getMinX() - area.getMinX(), area.getMaxX() - place.getMaxX());
    return x
        + Math.min(place.getMinY() - area.getMinY(), area.getMaxY() - place.getMaxY() + 6 * INSET);
  }

  /** The nearest place in this direction that is out of reach, moved down or up into the area. */
  private Bounds inDirection(NodeId node, double angle, Dimension2D reach, Dimension2D size) {
    double cos = Math.cos(angle);
    double sin = Math.sin(angle);
    double distance =
        Math.min(
            (reach.getWidth() + size.getWidth() / 2) / Math.abs(cos),
            (reach.getHeight() + size.getHeight() / 2) / Math.abs(sin));
    double top = Math.rint(layout.y(node) + distance * sin - size.getHeight() / 2);
    return new BoundingBox(
        Math.rint(layout.x(node) + distance * cos - size.getWidth() / 2),
        Math.max(area.getMinY(), Math.min(top, Math.floor(area.getMaxY() - size.getHeight()))),
        size.getWidth(),
        size.getHeight());
  }
}
