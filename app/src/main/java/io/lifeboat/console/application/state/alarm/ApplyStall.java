package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import org.jspecify.annotations.Nullable;

/**
 * Detects a node that no longer applies committed entries. After a restart, a replica of this
 * engine can stop applying for good while it still votes.
 */
record ApplyStall(NodeMap<Applied> nodes) {
  private static final long STANDS_STILL_MICROS = 1_000_000;

  static final ApplyStall NONE = new ApplyStall(NodeMap.empty());

  /** A node whose committed entries have been waiting at this applied index since this time. */
  record Applied(long index, long stillSinceMicros) {}

  ApplyStall next(FactRecord record, NodeSet running) {
    NodeMap<Applied> next = nodes;
    if (!running.includes(nodes.keySet())) {
      for (NodeId node : nodes.keySet()) {
        next = running.contains(node) ? next : next.without(node);
      }
    }
    if (record.fact() instanceof Fact.NodeLevels levels && running.contains(levels.node())) {
      Applied before = next.get(levels.node());
      if (levels.appliedIndex() >= levels.commitIndex()) {
        next = next.without(levels.node());
      } else if (before == null || before.index != levels.appliedIndex()) {
        next = next.with(levels.node(), new Applied(levels.appliedIndex(), record.atMicros()));
      }
    }
    return next.equals(nodes) ? this : new ApplyStall(next);
  }

  /** When it will count as stalled without further facts; null while it applies entries. */
  @Nullable Long stalledFromMicros(NodeId node) {
    Applied applied = nodes.get(node);
    return applied == null ? null : (Long) (applied.stillSinceMicros + STANDS_STILL_MICROS);
  }
}
