package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.node.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * When the data of a replica was last known to be current. That is the last moment at which the
 * clients reached a leader, and no replica had applied more than this one has now. Thread-safe.
 */
final class ReplicaAges {
  /** Half a minute of writes. Without an older sample, a replica only seems older than it is. */
  static final int SAMPLES = 300;

  /** For each index, the last time at which it was the highest. */
  private final NavigableMap<Long, Long> currentAtMicros = new TreeMap<>();

  private final Map<NodeId, Long> lastApplied = new HashMap<>();

  /** Call this while the clients reach a leader that has a quorum. */
  void sample(List<Replica> running, long nowMicros) {
    // A replica may need its own lock to answer.
    sample(
        running.stream().collect(Collectors.toMap(Replica::node, each -> each.probe().lastIndex())),
        nowMicros);
  }

  private synchronized void sample(Map<NodeId, Long> applied, long nowMicros) {
    lastApplied.putAll(applied);
    // A node that has just stopped may have been ahead of all that run.
    long highest = lastApplied.values().stream().max(Long::compare).orElse(0L);
    if (currentAtMicros.higherKey(highest) == null) {
      currentAtMicros.put(highest, nowMicros);
    }
    if (currentAtMicros.size() > SAMPLES) {
      List<Long> inUse = lastApplied.values().stream().map(currentAtMicros::floorKey).toList();
      currentAtMicros.keySet().stream()
          .filter(index -> !inUse.contains(index))
          .findFirst()
          .ifPresent(currentAtMicros::remove);
    }
  }

  /** 0, the start of the run, if a replica with this index has not been current since then. */
  synchronized long currentAtMicros(long appliedIndex) {
    Map.Entry<Long, Long> sample = currentAtMicros.floorEntry(appliedIndex);
    return sample == null ? 0 : sample.getValue();
  }

  /** Forgets all indices, because the log was replaced. */
  synchronized void clear() {
    currentAtMicros.clear();
    lastApplied.clear();
  }
}
