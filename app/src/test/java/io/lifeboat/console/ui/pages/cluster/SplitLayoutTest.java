package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.training.drill.trainee.TraineeFilter;
import io.lifeboat.console.ui.pages.cluster.RingLayout.Position;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

/**
 * Each side of a partition is one region. A split is written with a letter for each node: in
 * "abbab", n1 and n4 are on side a.
 */
class SplitLayoutTest {
  private static final double EM = 14;
  private static final Bounds AREA = new BoundingBox(0, 0, 800, 440);

  /** The seed chooses the size of the picture, the client's sides, the leader and the labels. */
  @Property(tries = 1, shrinking = ShrinkingMode.OFF)
  void everyTwoAndThreeWaySplitHasRegionsAndFreeLabels(@ForAll Random random) {
    List<String> leftOut = new ArrayList<>();
    for (int nodes = 3; nodes <= 9; nodes++) {
      for (String split : splits("a", nodes)) {
        Bounds area = new BoundingBox(0, 0, random.nextInt(600, 1300), random.nextInt(240, 620));
        String client = List.of("a", "b", "c", "ab", "bc", "abc", "").get(random.nextInt(7));
        Topology topology = topology(split, client);
        SplitLayout layout = SplitLayout.of(PartitionSides.of(topology, null), nodes, area, EM);
        List<String> faults = new ArrayList<>(faultsOfRegions(split, topology, layout, area));
        faults.addAll(faultsOfLabels(layout, area, random, leftOut));

        assertThat(faults).as("%s, client with '%s', in %s", split, client, area).isEmpty();
      }
    }
    assertThat(leftOut).as("of some 29,000 notes and names").hasSizeLessThan(60);
  }

  @Test
  void findsPlantedLinkAcrossBorder() {
    Topology topology = topology("abbab", "b");
    SplitLayout unmoved = new SplitLayout(usual(5), layout("abbab", "b").sectors());

    assertThat(faultsOfRegions("abbab", topology, unmoved, AREA))
        .contains("a side is in pieces", "n1 to n4 crosses a border");
  }

  @Test
  void nodesKeepTheirPlacesIfEachSideIsAnArc() {
    for (String split : List.of("aabbb", "abbba", "aabaa", "abb", "aabbcc")) {
      assertThat(layout(split, "a").ring().places())
          .as(split)
          .isEqualTo(usual(split.length()).places());
    }
  }

  @Test
  void anyNumberOfSidesHasRegions() {
    for (String split : List.of("ab", "abc", "abcde", "abacadaea", "abcdefghi")) {
      assertThat(faultsOfRegions(split, topology(split, "a"), layout(split, "a"), AREA))
          .as(split)
          .isEmpty();
    }
  }

  @Test
  void bridgeAndSingleCutKeepUsualRing() {
    Facts facts = Facts.healthy(5);
    for (int[] link : new int[][] {{1, 2}, {1, 5}, {4, 2}, {4, 5}}) {
      facts.cut(NodeId.of(link[0]), NodeId.of(link[1])).cut(NodeId.of(link[1]), NodeId.of(link[0]));

      assertThat(SplitLayout.of(PartitionSides.of(facts.state()), 5, AREA, EM))
          .isEqualTo(new SplitLayout(usual(5), List.of()));
    }
  }

  @Test
  void learnerStandsOnTheSideThatItReaches() {
    Topology all = topology("abbab", "b");
    Set<NodeId> voters = new TreeSet<>(all.voters());
    voters.remove(NodeId.of(4));
    Topology topology = new Topology(voters, Set.of(NodeId.of(4)), voters, all.cut(), Set.of());
    SplitLayout layout = SplitLayout.of(PartitionSides.of(topology, null), 5, AREA, EM);

    assertThat(faultsOfRegions("abbab", all, layout, AREA)).isEmpty();
  }

  @Test
  void traineeSeesUsualRingDuringSplit() {
    Facts facts = Facts.healthy(5);
    topology("abbab", "b").cut().forEach(link -> facts.cut(link.from(), link.to()));
    Facts seen = Facts.starting(5);
    TraineeFilter filter = TraineeFilter.START;
    for (FactRecord record : facts.records()) {
      TraineeFilter.Step step = filter.next(record);
      filter = step.filter();
      FactRecord visible = step.seen();
      if (visible != null) {
        seen.add(visible.fact());
      }
    }

    assertThat(PartitionSides.of(facts.state()).groups()).hasSize(2);
    assertThat(seen.state().service().leader()).isNotNull();
    assertThat(SplitLayout.of(PartitionSides.of(seen.state()), 5, AREA, EM))
        .isEqualTo(new SplitLayout(usual(5), List.of()));
  }

  @Test
  void swappingNodesPassEachOther() {
    RingLayout from = usual(5);
    RingLayout to = layout("abbab", "b").ring();

    assertThat(from.towards(to, 0).point(NodeId.of(4))).isEqualTo(from.point(NodeId.of(4)));
    assertThat(from.towards(to, 1)).isEqualTo(to);
    for (int percent = 0; percent < 100; percent += 5) {
      assertThat(leastDistance(from.towards(to, percent / 100.0))).isGreaterThan(from.mark());
    }
  }

  @Test
  void regionsFillThePicture() {
    double covered = 0;
    for (Sector sector : layout("abcab", "a").sectors()) {
      List<Point2D> corners = sector.corners(AREA);
      for (int i = 0; i < corners.size(); i++) {
        covered += corners.get(i).crossProduct(corners.get((i + 1) % corners.size())).getZ() / 2;
      }
    }
    assertThat(covered).isCloseTo(AREA.getWidth() * AREA.getHeight(), within(1e-3));
  }

  private static RingLayout usual(int nodes) {
    return RingLayout.of(nodes, AREA.getWidth(), AREA.getHeight(), EM);
  }

  private static SplitLayout layout(String split, String client) {
    return SplitLayout.of(
        PartitionSides.of(topology(split, client), null), split.length(), AREA, EM);
  }

  /** Every split into two or three sides that starts like this, each once. */
  private static List<String> splits(String start, int nodes) {
    if (start.length() == nodes) {
      return start.contains("b") ? List.of(start) : List.of();
    }
    return (start.contains("b") ? List.of("a", "b", "c") : List.of("a", "b"))
        .stream().flatMap(next -> splits(start + next, nodes).stream()).toList();
  }

  private static char sideOf(NodeId node, String split) {
    return split.charAt(node.number() - 1);
  }

  private static Topology topology(String split, String client) {
    Set<NodeId> nodes =
        new TreeSet<>(IntStream.rangeClosed(1, split.length()).mapToObj(NodeId::of).toList());
    Set<Link> cut = new HashSet<>();
    for (NodeId a : nodes) {
      nodes.stream()
          .filter(b -> sideOf(a, split) != sideOf(b, split))
          .forEach(b -> cut.add(new Link(a, b)));
      if (client.indexOf(sideOf(a, split)) < 0) {
        cut.addAll(List.of(new Link(a, NodeId.CLIENT), new Link(NodeId.CLIENT, a)));
      }
    }
    return new Topology(nodes, nodes, cut);
  }

  private static List<String> faultsOfRegions(
      String split, Topology topology, SplitLayout layout, Bounds area) {
    List<String> faults = new ArrayList<>();
    RingLayout ring = layout.ring();
    List<NodeId> order = ring.clockwise();
    long changes =
        IntStream.range(0, order.size())
            .filter(i ->
                sideOf(order.get(i), split) != sideOf(order.get((i + 1) % order.size()), split))
            .count();
    if (changes != split.chars().distinct().count() || changes != layout.sectors().size()) {
      faults.add("a side is in pieces");
    }
    double leader = ring.mark() * RingLayout.LEADER_SCALE / 2;
    if (leastDistance(ring) < leader + ring.mark() / 2) {
      faults.add("two nodes touch");
    }
    List<NodeId> endpoints = new ArrayList<>(order);
    endpoints.add(NodeId.CLIENT);
    for (NodeId node : order) {
      Sector own = layout.sectorOf(node).orElseThrow();
      if (own.depth(ring.point(node)) < leader) {
        faults.add(node + " touches a border");
      }
      if (!area.contains(square(ring.point(node), leader))) {
        faults.add(node + " leaves the picture");
      }
      if (ring.distance(node, ClientPlacer.boxAt(ring.point(NodeId.CLIENT), EM)) < leader) {
        faults.add(node + " touches the client");
      }
      for (NodeId other : endpoints) {
        if (!other.equals(node)
            && topology.isLinked(node, other)
            && leaves(own, ring, node, other)) {
          faults.add(node + " to " + other + " crosses a border");
        }
      }
    }
    return faults;
  }

  private static boolean leaves(Sector sector, RingLayout ring, NodeId a, NodeId b) {
    return IntStream.rangeClosed(0, 10)
        .mapToObj(i -> new Point2D(ring.pointX(a, b, i / 10.0), ring.pointY(a, b, i / 10.0)))
        .anyMatch(point -> sector.depth(point) < -0.1);
  }

  /** Three nodes have a note, and all have votes. Notes and names without room are collected. */
  private static List<String> faultsOfLabels(
      SplitLayout layout, Bounds area, Random random, List<String> leftOut) {
    RingLayout ring = layout.ring();
    int nodes = ring.places().size();
    NodeId leader = NodeId.of(1 + random.nextInt(nodes));
    List<Bounds> marks = new ArrayList<>();
    for (Position place : ring.places()) {
      double scale = place.node().equals(leader) ? RingLayout.LEADER_SCALE : 1;
      marks.add(square(ring.point(place.node()), ring.mark() * scale / 2));
    }
    marks.add(ClientPlacer.boxAt(ring.point(NodeId.CLIENT), EM));
    LabelPlacer placer = new LabelPlacer(layout, area, marks);
    List<String> faults = new ArrayList<>();
    List<Bounds> labels = new ArrayList<>();
    for (int i : random.ints(0, nodes).distinct().limit(3).toArray()) {
      Position place = ring.places().get(i);
      double reach = marks.get(i).getWidth() / 2 + 8;
      Dimension2D size = new Dimension2D(random.nextInt(3, 7) * EM, 1.5 * EM);
      placer
          .reserveNote(place, new Dimension2D(reach, reach), List.of(size))
          .ifPresentOrElse(labels::add, () -> leftOut.add("the note of " + place.node()));
    }
    for (Sector sector : layout.sectors()) {
      placer
          .reserveName(sector, new Dimension2D(10 * EM, 1.6 * EM))
          .or(() -> placer.reserveName(sector, new Dimension2D(7 * EM, 3.2 * EM)))
          .or(() -> placer.reserveName(sector, new Dimension2D(3.4 * EM, 1.6 * EM)))
          .filter(name -> sector.depth(name) > 0)
          .ifPresentOrElse(labels::add, () -> leftOut.add("the name of " + sector.side()));
    }
    for (Position place : ring.places()) {
      Dimension2D size = new Dimension2D(random.nextInt(3, 13) * EM, 1.7 * EM);
      placer.reserveTally(place.node(), size).ifPresent(labels::add);
    }
    for (Bounds label : labels) {
      if (!area.contains(label) || marks.stream().anyMatch(label::intersects)) {
        faults.add(label + " covers something");
      }
      marks.add(label);
    }
    return faults;
  }

  private static double leastDistance(RingLayout ring) {
    double least = Double.POSITIVE_INFINITY;
    for (Position a : ring.places()) {
      for (Position b : ring.places().subList(0, a.node().number() - 1)) {
        least = Math.min(least, Math.hypot(a.x() - b.x(), a.y() - b.y()));
      }
    }
    return least;
  }

  private static Bounds square(Point2D middle, double radius) {
    return new BoundingBox(middle.getX() - radius, middle.getY() - radius, 2 * radius, 2 * radius);
  }
}
