package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.ui.pages.cluster.PartitionSides.Group;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The order of the nodes around the ring, in which each side is one arc. Seats count clockwise from
 * twelve o'clock, and a node's usual seat is its number minus one.
 *
 * @param arcs clockwise
 * @param firstSeat where the first arc starts
 */
record Seating(List<Arc> arcs, int firstSeat, int seats) {

  /** The nodes of one side, clockwise. */
  record Arc(Group side, List<NodeId> nodes) {}

  /**
   * Every turn of the arcs around the ring. The first keeps the nodes closest to their usual seats,
   * and in them if each side is an arc already.
   */
  static List<Seating> all(PartitionSides sides, int seats) {
    List<Arc> arcs = arcs(sides, seats);
    return IntStream.range(0, seats)
        .mapToObj(first -> startingAt(first, arcs, seats))
        .sorted(Comparator.comparingDouble(Seating::displacement))
        .toList();
  }

  /** A number without a side, such as a removed node's, stays with the node before it. */
  private static List<Arc> arcs(PartitionSides sides, int seats) {
    Map<Group, List<NodeId>> members = new LinkedHashMap<>();
    for (int seat = 0; seat < seats; seat++) {
      Optional<Group> side = Optional.empty();
      for (int back = 0; back < seats && side.isEmpty(); back++) {
        side = sides.groupOf(NodeId.of(Math.floorMod(seat - back, seats) + 1));
      }
      if (side.isPresent()) {
        members.computeIfAbsent(side.get(), _ -> new ArrayList<>()).add(NodeId.of(seat + 1));
      }
    }
    return members.entrySet().stream()
        .map(each -> new Arc(each.getKey(), each.getValue()))
        .sorted(Comparator.comparingDouble(arc -> meanAngle(arc.nodes, seats)))
        .toList();
  }

  private static double meanAngle(List<NodeId> nodes, int seats) {
    double sine = 0;
    double cosine = 0;
    for (NodeId node : nodes) {
      double angle = 2 * Math.PI * (node.number() - 1) / seats;
      sine += Math.sin(angle);
      cosine += Math.cos(angle);
    }
    return Math.atan2(sine, cosine);
  }

  private static Seating startingAt(int first, List<Arc> arcs, int seats) {
    List<Arc> seated = new ArrayList<>();
    int start = first;
    for (Arc arc : arcs) {
      double middle = start + (arc.nodes.size() - 1) / 2.0;
      Comparator<NodeId> clockwise =
          Comparator.comparingDouble(node -> offset(node, middle, seats));
      seated.add(new Arc(arc.side, arc.nodes.stream().sorted(clockwise).toList()));
      start += arc.nodes.size();
    }
    return new Seating(List.copyOf(seated), first, seats);
  }

  /** How many seats the node's usual one is clockwise from this one, the shorter way round. */
  private static double offset(NodeId node, double seat, int seats) {
    return Math.IEEEremainder(node.number() - 1 - seat, seats);
  }

  /** The sum of the squared ways, which prefers two short ways to a long one. */
  double displacement() {
    double sum = 0;
    int seat = firstSeat;
    for (Arc arc : arcs) {
      for (NodeId node : arc.nodes) {
        double way = offset(node, seat, seats);
        sum += way * way;
        seat++;
      }
    }
    return sum;
  }

  /**
   * The angle of each node, in the order of their numbers.
   *
   * @param gap the distance between two sides, in distances between two nodes of one side
   */
  double[] angles(double gap) {
    double step = 2 * Math.PI / (seats + arcs.size() * (gap - 1));
    double[] angles = new double[seats];
    double angle = 0;
    double drift = 0;
    int seat = firstSeat;
    for (Arc arc : arcs) {
      for (NodeId node : arc.nodes) {
        angles[node.number() - 1] = angle;
        drift += angle - 2 * Math.PI * seat / seats;
        angle += step;
        seat++;
      }
      angle += step * (gap - 1);
    }
    // Turns the ring so that the nodes are at their seats on average.
    for (int i = 0; i < seats; i++) {
      angles[i] -= drift / seats;
    }
    return angles;
  }
}
