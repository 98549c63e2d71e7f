package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The subject of an alarm, which distinguishes alarms of the same kind. */
public sealed interface AlarmSubject {

  /** The cluster as a whole. */
  record Cluster() implements AlarmSubject {
    @Override
    public String id() {
      return "cluster";
    }

    @Override
    public Set<NodeId> nodes() {
      return Set.of();
    }
  }

  record Node(NodeId node) implements AlarmSubject {
    @Override
    public String id() {
      return node.value();
    }

    @Override
    public Set<NodeId> nodes() {
      return Set.of(node);
    }
  }

  /**
   * The disk with a node's log.
   *
   * @param disk its mount point and name
   */
  record Disk(NodeId node, String disk) implements AlarmSubject {
    @Override
    public String id() {
      return node.value();
    }

    @Override
    public Set<NodeId> nodes() {
      return Set.of(node);
    }
  }

  /** Both directions between two nodes. {@link #between} puts the lower number first. */
  record Link(NodeId a, NodeId b) implements AlarmSubject {
    public static Link between(NodeId one, NodeId other) {
      return one.compareTo(other) <= 0 ? new Link(one, other) : new Link(other, one);
    }

    @Override
    public String id() {
      return a + "-" + b;
    }

    @Override
    public Set<NodeId> nodes() {
      return Set.of(a, b);
    }
  }

  /** Two or more nodes with the same problem, ordered by number. */
  record Group(List<NodeId> members) implements AlarmSubject {
    public Group {
      members = members.stream().sorted().toList();
    }

    @Override
    public String id() {
      return members.stream().map(NodeId::value).collect(Collectors.joining("+"));
    }

    @Override
    public Set<NodeId> nodes() {
      return Set.copyOf(members);
    }
  }

  /**
   * A named subject: a property that must hold, or a forced switch.
   *
   * @param name the stable name, such as "election-safety"
   * @param label the display name
   */
  record Property(String name, Text label) implements AlarmSubject {
    @Override
    public String id() {
      return name;
    }

    @Override
    public Set<NodeId> nodes() {
      return Set.of();
    }
  }

  /** A stable name, unique within a kind of alarm. */
  String id();

  /** The affected nodes, for filters and selection; empty for the whole cluster. */
  Set<NodeId> nodes();
}
