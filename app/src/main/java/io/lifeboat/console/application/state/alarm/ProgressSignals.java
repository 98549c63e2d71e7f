package io.lifeboat.console.application.state.alarm;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import java.util.Objects;
import java.util.Set;

/**
 * The replicas that lag or have stopped applying. Under load, every replica is briefly behind many
 * times a second. Such a replica only moves {@link #dueMicros()}, so the alarms are not touched.
 *
 * @param lagging since when each of these replicas lags
 * @param stalled since when each of these replicas has not applied committed entries
 * @param atMicros the time of this evaluation
 * @param dueMicros when the next condition starts without further facts; {@link Long#MAX_VALUE} for
 *     never
 */
record ProgressSignals(
    NodeMap<Long> lagging, NodeMap<Long> stalled, long atMicros, long dueMicros) {
  static final Set<AlarmKind> KINDS =
      ImmutableSet.of(AlarmKind.REPLICA_LAGGING, AlarmKind.REPLICA_NOT_APPLYING);

  static final ProgressSignals NONE =
      new ProgressSignals(NodeMap.empty(), NodeMap.empty(), Long.MIN_VALUE, Long.MAX_VALUE);

  /** Evaluates the running replicas. A time in the past counts as that of the last evaluation. */
  ProgressSignals next(NodeMap<Long> runningSince, CommitLag lag, ApplyStall stall, long at) {
    long now = Math.max(at, atMicros);
    NodeMap<Long> nextLagging = NodeMap.empty();
    NodeMap<Long> nextStalled = NodeMap.empty();
    long due = Long.MAX_VALUE;
    NodeSet waiting = lag.behind().keySet().or(stall.nodes().keySet());
    for (NodeId node : waiting.and(runningSince.keySet())) {
      Long lags = lag.laggingFromMicros(node, Objects.requireNonNull(runningSince.get(node)));
      if (lags != null && lags <= now) {
        nextLagging = nextLagging.with(node, lags);
      } else if (lags != null) {
        due = Math.min(due, lags);
      }
      Long stalls = stall.stalledFromMicros(node);
      if (stalls != null && stalls <= now) {
        nextStalled = nextStalled.with(node, stalls);
      } else if (stalls != null) {
        due = Math.min(due, stalls);
      }
    }
    return new ProgressSignals(nextLagging, nextStalled, now, due);
  }

  /** Whether the same conditions hold. */
  boolean hasSameConditions(ProgressSignals other) {
    return lagging.equals(other.lagging) && stalled.equals(other.stalled);
  }

  void addSignalsTo(SignalCollector signals) {
    lagging.forEach(
        (node, from) -> signals.addNodeCondition(AlarmKind.REPLICA_LAGGING, node, from));
    stalled.forEach(
        (node, from) -> signals.addNodeCondition(AlarmKind.REPLICA_NOT_APPLYING, node, from));
  }
}
