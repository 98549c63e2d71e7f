package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the changes of all nodes in a compared run. */
final class NodeStateTimeline {
  private final List<RingMoment> moments = new ArrayList<>();
  private final Map<NodeId, State> nodes = new HashMap<>();

  private static final class State {
    NodeStatus status = NodeStatus.STARTING;
    Role role = Role.INACTIVE;
    long term;
    long readyIn = -1;
    long behind;
    final Set<NodeId> cutFrom = new HashSet<>();
  }

  void accept(Fact fact, long at) {
    switch (fact) {
      case Fact.NodeStarting f ->
          change(
              at,
              f.node(),
              node -> {
                node.status = NodeStatus.STARTING;
                node.role = Role.INACTIVE;
              });
      case Fact.NodeStarted f -> change(at, f.node(), node -> node.status = NodeStatus.RUNNING);
      case Fact.NodeUnfrozen f -> change(at, f.node(), node -> node.status = NodeStatus.RUNNING);
      case Fact.NodeFrozen f -> change(at, f.node(), node -> node.status = NodeStatus.FROZEN);
      case Fact.NodeAnswering f ->
          change(
              at,
              f.node(),
              node -> node.status = f.answers() ? NodeStatus.RUNNING : NodeStatus.FROZEN);
      case Fact.NodeKilled f -> change(at, f.node(), node -> node.status = NodeStatus.KILLED);
      case Fact.NodeStopped f -> change(at, f.node(), node -> node.status = NodeStatus.STOPPED);
      case Fact.NodeRemoved f -> change(at, f.node(), node -> node.status = NodeStatus.REMOVED);
      case Fact.NodeQuarantined f ->
          change(at, f.node(), node -> node.status = NodeStatus.QUARANTINED);
      case Fact.TermAdvanced f -> change(at, f.node(), node -> node.term = f.term());
      case Fact.RoleChanged f ->
          change(
              at,
              f.node(),
              node -> {
                node.role = f.role();
                node.term = f.term();
              });
      case Fact.LeaderReady f -> change(at, f.node(), node -> node.readyIn = f.term());
      case Fact.SlotsTakenOver f -> change(at, f.node(), node -> node.behind = f.behind());
      case Fact.LinkCut f -> change(at, f.from(), node -> node.cutFrom.add(f.to()));
      case Fact.LinkHealed f -> change(at, f.from(), node -> node.cutFrom.remove(f.to()));
      default -> {
        // Other facts do not change the ring.
      }
    }
  }

  private void change(long atMs, NodeId id, Consumer<State> change) {
    if (id.equals(NodeId.CLIENT) || moments.size() >= Comparison.MAX_MOMENTS) {
      return;
    }
    State node = nodes.computeIfAbsent(id, each -> new State());
    RingMoment before = moment(atMs, id, node);
    change.accept(node);
    RingMoment after = moment(atMs, id, node);
    if (!after.equals(before)) {
      moments.add(after);
    }
  }

  private RingMoment moment(long atMs, NodeId id, State node) {
    boolean cutOff =
        nodes.size() > 1
            && nodes.keySet().stream()
                .allMatch(other -> other.equals(id) || node.cutFrom.contains(other));
    return new RingMoment(
        atMs,
        id,
        node.status,
        node.role,
        node.term,
        node.role == Role.LEADER && node.readyIn == node.term,
        cutOff,
        node.behind);
  }

  List<RingMoment> all() {
    return List.copyOf(moments);
  }
}
