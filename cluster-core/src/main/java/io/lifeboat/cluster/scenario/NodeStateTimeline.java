package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.NodeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the changes of all nodes in a compared run. */
final class NodeStateTimeline {
  private final List<RingMoment> moments = new ArrayList<>();
  private final Map<NodeId, RingMoment> latest = new HashMap<>();
  private final Map<NodeId, Long> slotsBehind = new HashMap<>();
  private ClusterState state = ClusterState.BLANK;

  void accept(Fact fact, long atMs) {
    ClusterState before = state;
    state = state.next(fact, atMs * 1_000);
    if (fact instanceof Fact.SlotsTakenOver taken) {
      slotsBehind.put(taken.node(), taken.behind());
    } else if (state.equals(before)) {
      return;
    }
    for (NodeId node : state.select(each -> !state.node(each).equals(NodeState.NEW))) {
      RingMoment timeless = moment(0, node);
      if (!timeless.equals(latest.put(node, timeless)) && moments.size() < Comparison.MAX_MOMENTS) {
        moments.add(moment(atMs, node));
      }
    }
  }

  private RingMoment moment(long atMs, NodeId id) {
    NodeState node = state.node(id);
    return new RingMoment(
        atMs,
        id,
        state.effectiveStatus(id),
        node.role(),
        node.term(),
        state.isReady(id),
        state.topology().isCutOff(id),
        slotsBehind.getOrDefault(id, 0L));
  }

  List<RingMoment> all() {
    return List.copyOf(moments);
  }
}
