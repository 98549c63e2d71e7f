package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Groups degraded links, so that a partition of five nodes is one alarm, not six. */
final class NetworkGroups {
  private NetworkGroups() {}

  /**
   * The subjects of the alarms, each with the time until which it is degraded. A group of nodes
   * that is cut off from the largest group is one subject. Single links within a group are separate
   * subjects. If no two nodes are connected, the whole cluster is degraded.
   *
   * @param degraded the degraded links, each with its end time
   */
  static Map<AlarmSubject, Long> of(List<NodeId> nodes, Map<AlarmSubject.Link, Long> degraded) {
    Map<AlarmSubject, Long> subjects = new HashMap<>(degraded);
    List<NavigableSet<NodeId>> parts = connectedComponents(nodes, degraded);
    if (nodes.size() > 2 && parts.size() == nodes.size()) {
      long until = degraded.values().stream().mapToLong(Long::longValue).min().orElseThrow();
      return Map.of(new AlarmSubject.Cluster(), until);
    }
    for (NavigableSet<NodeId> island : parts.subList(1, parts.size())) {
      List<AlarmSubject.Link> shores =
          degraded.keySet().stream()
              .filter(link -> island.contains(link.a()) != island.contains(link.b()))
              .toList();
      if (shores.size() > 1) {
        long until = shores.stream().mapToLong(degraded::get).min().orElseThrow();
        shores.forEach(subjects::remove);
        subjects.put(
            island.size() == 1
                ? new AlarmSubject.Node(island.first())
                : new AlarmSubject.Group(List.copyOf(island)),
            until);
      }
    }
    return Collections.unmodifiableMap(subjects);
  }

  /** The title for a subject whose links are all cut, which is more than degraded. */
  static Optional<Text> cutTitle(AlarmSubject subject, Set<NodeId> running, Set<Link> cut) {
    return switch (subject) {
      case AlarmSubject.Link(NodeId a, NodeId b) when areCut(Set.of(a), Set.of(b), cut) ->
          Optional.of(cutTitle(new Link(a, b), cut));
      case AlarmSubject.Node(NodeId node) when areCut(Set.of(node), running, cut) ->
          Optional.of(Text.of(AlarmMsg.LINK_CUT_ALL, node));
      case AlarmSubject.Group(List<NodeId> nodes) when areCut(subject.nodes(), running, cut) ->
          Optional.of(Text.of(AlarmMsg.LINK_CUT_BETWEEN, nodes));
      case AlarmSubject.Cluster _
          when running.stream().allMatch(node -> areCut(Set.of(node), running, cut)) ->
          Optional.of(Text.of(AlarmMsg.LINK_CUT_EVERYWHERE));
      default -> Optional.empty();
    };
  }

  private static Text cutTitle(Link link, Set<Link> cut) {
    Link back = new Link(link.to(), link.from());
    Link lost = cut.contains(link) ? link : back;
    boolean isBothWays = cut.contains(link) && cut.contains(back);
    return Text.of(
        isBothWays ? AlarmMsg.LINK_CUT : AlarmMsg.LINK_CUT_ONE_WAY, lost.from(), lost.to());
  }

  /** Whether no request between these nodes and any of the others can be answered. */
  private static boolean areCut(Set<NodeId> some, Set<NodeId> others, Set<Link> cut) {
    return some.stream()
        .allMatch(a ->
            others.stream()
                .filter(b -> !some.contains(b))
                .allMatch(b -> cut.contains(new Link(a, b)) || cut.contains(new Link(b, a))));
  }

  /**
   * The groups of nodes that are connected by working links, largest first. Ties go to the group
   * with the lowest node numbers.
   */
  private static List<NavigableSet<NodeId>> connectedComponents(
      List<NodeId> nodes, Map<AlarmSubject.Link, Long> degraded) {
    NavigableSet<NodeId> left = new TreeSet<>(nodes);
    List<NavigableSet<NodeId>> parts = new ArrayList<>();
    while (!left.isEmpty()) {
      NavigableSet<NodeId> part = new TreeSet<>();
      Deque<NodeId> next = new ArrayDeque<>(List.of(left.first()));
      while (!next.isEmpty()) {
        NodeId node = next.remove();
        if (part.add(node)) {
          left.remove(node);
          left.stream()
              .filter(other -> !degraded.containsKey(AlarmSubject.Link.between(node, other)))
              .forEach(next::add);
        }
      }
      parts.add(part);
    }
    parts.sort(Comparator.comparingInt((NavigableSet<NodeId> part) -> part.size()).reversed());
    return parts;
  }
}
