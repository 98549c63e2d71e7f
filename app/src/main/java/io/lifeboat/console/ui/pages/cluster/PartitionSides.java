package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.ui.kit.i18n.PictureMsg;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The groups of members that have no link to each other. A cluster that has lost its quorum is one
 * such group. A healthy one has none.
 *
 * @param voters how many members vote
 */
record PartitionSides(List<Group> groups, int voters) {
  static final PartitionSides NONE = new PartitionSides(List.of(), 0);

  /**
   * One side.
   *
   * @param endpoints its members, and the client if it reaches one of them
   * @param running how many of its members run and can work together
   */
  record Group(Set<NodeId> endpoints, int running, boolean hasQuorum) {}

  static PartitionSides of(ConsoleState state) {
    ServiceState service = state.service();
    if (state.phase() != ConsoleState.Phase.RUNNING) {
      return NONE;
    }
    PartitionSides split = of(state.topology(), service.leader());
    if (split.groups.isEmpty() && service.marginKnown() && service.margin() < 0) {
      Set<NodeId> all = new TreeSet<>(state.members().voters());
      all.add(NodeId.CLIENT);
      return new PartitionSides(
          List.of(new Group(all, service.available(), false)), service.voters());
    }
    return split;
  }

  /** The sides of a real or a forecast partition. */
  static PartitionSides of(Topology topology, @Nullable NodeId leader) {
    if (topology.cut().isEmpty()) {
      return NONE;
    }
    List<Group> groups = new ArrayList<>();
    Set<NodeId> left = new TreeSet<>(topology.voters());
    Set<NodeId> down = new TreeSet<>();
    while (!left.isEmpty()) {
      Set<NodeId> members = removeConnectedGroup(left, topology);
      Topology side =
          new Topology(
              topology.voters(),
              NodeSet.copyOf(members).and(NodeSet.copyOf(topology.running())),
              topology.cut());
      int running = side.availableCount(leader);
      if (running == 0) {
        down.addAll(members);
      } else {
        groups.add(new Group(members, running, side.hasQuorum()));
      }
    }
    // A border between nodes that do not run separates nothing.
    if (!down.isEmpty()) {
      groups.add(new Group(down, 0, false));
    }
    if (groups.size() < 2) {
      return NONE;
    }
    groups.sort(Comparator.comparingInt(group -> -group.running));
    for (NodeId learner : topology.learners()) {
      List<Group> reached = reachedBy(learner, groups, topology);
      // Like any node that reaches two sides, it is a bridge.
      if (reached.size() > 1) {
        return NONE;
      }
      reached.forEach(group -> group.endpoints.add(learner));
    }
    reachedBy(NodeId.CLIENT, groups, topology).forEach(group -> group.endpoints.add(NodeId.CLIENT));
    return new PartitionSides(List.copyOf(groups), topology.voters().size());
  }

  private static List<Group> reachedBy(NodeId endpoint, List<Group> groups, Topology topology) {
    return groups.stream()
        .filter(group -> group.endpoints.stream().anyMatch(to -> isOpen(endpoint, to, topology)))
        .toList();
  }

  /** A link that is cut in one direction only does not separate two sides. */
  private static boolean isOpen(NodeId a, NodeId b, Topology topology) {
    return !topology.cut().contains(new Link(a, b)) || !topology.cut().contains(new Link(b, a));
  }

  private static Set<NodeId> removeConnectedGroup(Set<NodeId> left, Topology topology) {
    List<NodeId> found = new ArrayList<>(List.of(left.iterator().next()));
    left.removeAll(found);
    for (int i = 0; i < found.size(); i++) {
      NodeId from = found.get(i);
      List<NodeId> next = left.stream().filter(to -> isOpen(from, to, topology)).toList();
      found.addAll(next);
      next.forEach(left::remove);
    }
    return new TreeSet<>(found);
  }

  Optional<Group> groupOf(NodeId endpoint) {
    return groups.stream().filter(group -> group.endpoints.contains(endpoint)).findFirst();
  }

  /** Whether a partition leaves this node without a quorum. */
  boolean isCutOffFromQuorum(NodeId node) {
    return groups.size() > 1 && groupOf(node).filter(group -> !group.hasQuorum).isPresent();
  }

  /** Whether the regions already show that the two cannot reach each other. */
  boolean explainsCut(NodeId a, NodeId b) {
    return areSeparated(a, b) || groupOf(a).filter(group -> group.running == 0).isPresent();
  }

  /** Whether a border runs between the two. */
  boolean areSeparated(NodeId a, NodeId b) {
    return groupOf(a).isPresent()
        && groupOf(b).isPresent()
        && groups.stream()
            .noneMatch(group -> group.endpoints.contains(a) && group.endpoints.contains(b));
  }

  Text name(Group group) {
    return Text.of(
        group.hasQuorum ? PictureMsg.MAJORITY : PictureMsg.NO_QUORUM, group.running, voters);
  }
}
