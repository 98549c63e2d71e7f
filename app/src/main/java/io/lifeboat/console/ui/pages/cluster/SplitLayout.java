package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.pages.cluster.Seating.Arc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;

/**
 * The ring, arranged so that each side of a partition is one region. Two sides have a straight
 * border, and the borders of more sides meet in one point. Without sides it is the usual ring.
 *
 * @param sectors clockwise
 */
record SplitLayout(RingLayout ring, List<Sector> sectors) {
  static final SplitLayout EMPTY = new SplitLayout(RingLayout.EMPTY, List.of());

  /** Distances between sides, in order of preference. With the first, nodes keep their seats. */
  private static final double[] GAPS = {1, 1.2, 1.4, 1.6, 1.8, 2, 2.3, 2.6, 3};

  /** The least distance of a node from a border, in marks. Any node may become the leader. */
  private static final double CLEAR = RingLayout.LEADER_SCALE / 2 + 0.04;

  /** The distance that is worth a longer way, if nodes must move anyway. */
  private static final double ROOMY = 1.25;

  /** The least distance between two nodes, in marks. */
  private static final double APART = 1.35;

  private static final int HUB_STEPS = 8;

  /** Below this score, marks touch each other or a border. */
  private static final double FITS = 0.95;

  private record Attempt(SplitLayout layout, double score) {}

  SplitLayout {
    sectors = List.copyOf(sectors);
  }

  /**
   * Arranges the nodes for these sides.
   *
   * @param area starts at the origin
   * @param em the text size in pixels
   */
  static SplitLayout of(PartitionSides sides, int nodes, Bounds area, double em) {
    List<Seating> seatings = Seating.all(sides, nodes);
    List<Arc> arcs = seatings.isEmpty() ? List.of() : seatings.getFirst().arcs();
    if (arcs.size() < 2) {
      return new SplitLayout(
          RingLayout.of(nodes, area.getWidth(), area.getHeight(), em),
          arcs.stream().map(arc -> new Sector(arc.side(), Point2D.ZERO, List.of())).toList());
    }
    // In a low picture, a small side may have room only at the left or the right.
    return seatings.stream()
        .map(seating -> spread(seating, area, em))
        .filter(attempt -> attempt.score >= FITS)
        .findFirst()
        .orElseGet(() -> spread(seatings.getFirst(), area, em))
        .layout;
  }

  /** Moves the sides apart as far as their marks need. */
  private static Attempt spread(Seating seating, Bounds area, double em) {
    double wanted = seating.displacement() > 0 ? ROOMY : CLEAR;
    SplitLayout best = EMPTY;
    double bestScore = Double.NEGATIVE_INFINITY;
    for (double gap : GAPS) {
      RingLayout ring = RingLayout.of(seating.angles(gap), area.getWidth(), area.getHeight(), em);
      List<Sector> sectors = sectors(seating.arcs(), ring);
      double depth = leastDepth(seating.arcs(), sectors, ring) / ring.mark();
      double fit = Math.min(depth / CLEAR, leastDistance(ring) / ring.mark() / APART);
      double score = fit < 1 ? fit : 1 + Math.min(1, depth / wanted);
      if (score > bestScore) {
        Optional<Point2D> client = new ClientPlacer(ring, sectors, area, em).find();
        score -= client.isPresent() ? 0 : 2;
        if (score > bestScore) {
          bestScore = score;
          // The hub touches every region, so no link from there crosses a border.
          best = new SplitLayout(ring.withClient(client.orElse(sectors.getFirst().hub())), sectors);
        }
      }
    }
    return new Attempt(best, bestScore);
  }

  /**
   * A border runs from the hub through the gate, which is halfway between two neighbouring arcs.
   * The hub lies between the gates, so each wedge is convex and contains its arc.
   */
  private static List<Sector> sectors(List<Arc> arcs, RingLayout ring) {
    List<Point2D> gates = new ArrayList<>();
    Point2D last = ring.point(arcs.getLast().nodes().getLast());
    for (Arc arc : arcs) {
      Point2D first = ring.point(arc.nodes().getFirst());
      Point2D along = first.subtract(last).normalize();
      // One pixel outwards, because the two gates of two nodes would be the same point.
      gates.add(first.midpoint(last).add(along.getY(), -along.getX()));
      last = ring.point(arc.nodes().getLast());
    }
    Point2D hub = hub(gates);
    List<Sector> sectors = new ArrayList<>();
    for (int i = 0; i < arcs.size(); i++) {
      Point2D from = gates.get(i).subtract(hub).normalize();
      Point2D to = gates.get((i + 1) % gates.size()).subtract(hub).normalize();
      sectors.add(Sector.between(arcs.get(i).side(), hub, from, to));
    }
    return sectors;
  }

  /**
   * Approaches the point with the shortest ways to the gates (Weiszfeld). There the wedges have
   * equal angles, so a single node's has room for labels. Each step is a mean of the gates.
   */
  private static Point2D hub(List<Point2D> gates) {
    Point2D hub = gates.stream().reduce(Point2D.ZERO, Point2D::add).multiply(1.0 / gates.size());
    for (int step = 0; step < HUB_STEPS; step++) {
      Point2D sum = Point2D.ZERO;
      double weights = 0;
      for (Point2D gate : gates) {
        double weight = 1 / (1 + gate.distance(hub));
        sum = sum.add(gate.multiply(weight));
        weights += weight;
      }
      hub = sum.multiply(1 / weights);
    }
    return hub;
  }

  private static double leastDepth(List<Arc> arcs, List<Sector> sectors, RingLayout ring) {
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < arcs.size(); i++) {
      for (NodeId node : arcs.get(i).nodes()) {
        least = Math.min(least, sectors.get(i).depth(ring.point(node)));
      }
    }
    return least;
  }

  private static double leastDistance(RingLayout ring) {
    List<RingLayout.Position> places = ring.places();
    double least = Double.POSITIVE_INFINITY;
    for (int i = 0; i < places.size(); i++) {
      for (RingLayout.Position other : places.subList(0, i)) {
        least = Math.min(least, ring.point(places.get(i).node()).distance(other.x(), other.y()));
      }
    }
    return least;
  }

  Optional<Sector> sectorOf(NodeId node) {
    return sectors.stream().filter(sector -> sector.side().endpoints().contains(node)).findFirst();
  }
}
