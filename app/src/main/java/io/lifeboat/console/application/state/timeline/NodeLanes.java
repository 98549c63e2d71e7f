package io.lifeboat.console.application.state.timeline;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of one node.
 *
 * @param roles with gaps while it took no part in Raft
 * @param statuses from its first start on
 * @param cuts with gaps while its links were not cut
 * @param damage with gaps while no damage was known
 */
public record NodeLanes(
    NodeId node,
    Lane<RoleBand> roles,
    Lane<NodeStatus> statuses,
    Lane<IsolationSpan> cuts,
    Lane<Boolean> damage) {

  static NodeLanes empty(NodeId node) {
    return new NodeLanes(
        node,
        Lane.ofCapacity(TimelineState.INTERVALS),
        Lane.ofCapacity(TimelineState.INTERVALS),
        Lane.ofCapacity(TimelineState.INTERVALS),
        Lane.ofCapacity(TimelineState.INTERVALS));
  }

  NodeLanes withState(NodeMoment moment, long atMicros, long sequence) {
    NodeStatus status = moment.status() == NodeStatus.NEW ? null : moment.status();
    return with(
        next(roles, moment.role(), atMicros, sequence),
        next(statuses, status, atMicros, sequence),
        next(cuts, moment.cut(), atMicros, sequence),
        next(damage, moment.damaged() ? Boolean.TRUE : null, atMicros, sequence));
  }

  NodeLanes end(long atMicros) {
    return with(
        roles.end(atMicros), statuses.end(atMicros), cuts.end(atMicros), damage.end(atMicros));
  }

  private static <V> Lane<V> next(Lane<V> lane, @Nullable V value, long at, long sequence) {
    return value == null ? lane.end(at) : lane.withValue(value, at, sequence);
  }

  private NodeLanes with(
      Lane<RoleBand> nextRoles,
      Lane<NodeStatus> nextStatuses,
      Lane<IsolationSpan> nextCuts,
      Lane<Boolean> nextDamage) {
    return nextRoles == roles
            && nextStatuses == statuses
            && nextCuts == cuts
            && nextDamage == damage
        ? this
        : new NodeLanes(node, nextRoles, nextStatuses, nextCuts, nextDamage);
  }
}
