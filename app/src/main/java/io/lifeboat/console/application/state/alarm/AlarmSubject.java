package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The subject of an alarm, which distinguishes alarms of the same kind. */
public sealed interface AlarmSubject {

  /** The cluster as a whole. */
  record Cluster() implements AlarmSubject {}

  record Node(NodeId node) implements AlarmSubject {}

  /**
   * The disk with a node's log.
   *
   * @param disk its mount point and name
   */
  record Disk(NodeId node, String disk) implements AlarmSubject {}

  /** Both directions between two nodes. {@link #between} puts the lower number first. */
  record Link(NodeId a, NodeId b) implements AlarmSubject {
    public static Link between(NodeId one, NodeId other) {
      return one.compareTo(other) <= 0 ? new Link(one, other) : new Link(other, one);
    }
  }

  /** Two or more nodes with the same problem, ordered by number. */
  record Group(List<NodeId> members) implements AlarmSubject {
    public Group {
      members = members.stream().sorted().toList();
    }
  }

  /**
   * A named subject: a property that must hold, or a forced switch.
   *
   * @param name the stable name, such as "election-safety"
   * @param label the display name
   */
  record Property(String name, Text label) implements AlarmSubject {}

  /** A stable name, unique within a kind of alarm. */
  default String id() {
    return switch (this) {
      case Cluster _ -> "cluster";
      case Node(var node) -> node.value();
      case Disk(var node, _) -> node.value();
      case Link(var a, var b) -> a + "-" + b;
      case Group(var members) ->
          members.stream().map(NodeId::value).collect(Collectors.joining("+"));
      case Property(var name, _) -> name;
    };
  }

  /** The affected nodes, for filters and selection; empty for the whole cluster. */
  default Set<NodeId> nodes() {
    return switch (this) {
      case Cluster _, Property _ -> Set.of();
      case Node(var node) -> Set.of(node);
      case Disk(var node, _) -> Set.of(node);
      case Link(var a, var b) -> ImmutableSet.of(a, b);
      case Group(var members) -> ImmutableSet.copyOf(members);
    };
  }
}
