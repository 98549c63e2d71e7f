package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.collect.BinarySearch;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How far replicas are behind, measured as the time since the cluster's commit index passed theirs.
 * The number of entries alone would depend on the load.
 *
 * @param highest the growth of the highest known commit index, oldest first
 * @param reported the commit index of each node that has reported it since its start
 * @param behind for each replica that is behind, when the cluster's index passed its own
 */
record CommitLag(Chronicle<Point> highest, NodeMap<Long> reported, NodeMap<Long> behind) {
  /** A replica that is this far behind is lagging. */
  static final long LAGGING_MICROS = 2_000_000;

  private static final long RESOLUTION_MICROS = 100_000;
  private static final int POINTS = 256;

  static final CommitLag NONE =
      new CommitLag(Chronicle.ofCapacity(POINTS), NodeMap.empty(), NodeMap.empty());

  /**
   * The commit index passed the previous point at this time, and reached {@code index} within
   * {@link #RESOLUTION_MICROS}.
   */
  record Point(long atMicros, long index) {}

  CommitLag next(FactRecord record, NodeSet running) {
    if (record.fact() instanceof Fact.QuorumRecovered
        || record.fact() instanceof Fact.HistoryRestarted) {
      return NONE; // no node lags behind entries that were given up
    }
    CommitLag now = running.includes(reported.keySet()) ? this : retainRunning(running);
    if (record.fact() instanceof Fact.NodeLevels f && running.contains(f.node())) {
      return now.reported(f.node(), f.commitIndex(), record.atMicros());
    }
    return record.fact() instanceof Fact.LeaderReady f
        ? recomputeLag(withCommitIndex(f.index(), record.atMicros()), now.reported)
        : now;
  }

  private CommitLag retainRunning(Set<NodeId> running) {
    NodeMap<Long> still = reported;
    for (NodeId node : reported.keySet()) {
      still = running.contains(node) ? still : still.without(node);
    }
    return recomputeLag(highest, still);
  }

  @SuppressWarnings("ReferenceEquality") // The same list is returned if nothing has changed.
  private CommitLag reported(NodeId node, long index, long at) {
    Long before = reported.get(node);
    if (before != null && before == index) {
      return this;
    }
    Chronicle<Point> points = withCommitIndex(index, at);
    NodeMap<Long> now = reported.with(node, index);
    if (points != highest) {
      return recomputeLag(points, now);
    }
    // The cluster's index is the same, so only this replica has changed.
    return new CommitLag(
        points,
        now,
        index >= points.get(points.size() - 1).index
            ? behind.without(node)
            : behind.with(node, points.get(firstPointAfter(points, index)).atMicros));
  }

  private Chronicle<Point> withCommitIndex(long index, long at) {
    Point last = highest.isEmpty() ? null : highest.getLast();
    if (last != null && index <= last.index) {
      return highest;
    }
    return last != null && at - last.atMicros < RESOLUTION_MICROS
        ? highest.with(highest.size() - 1, new Point(last.atMicros, index))
        : highest.plus(new Point(at, index));
  }

  private CommitLag recomputeLag(Chronicle<Point> points, NodeMap<Long> now) {
    NodeMap<Long> next = behind;
    for (NodeId node : behind.keySet()) {
      next = now.containsKey(node) ? next : next.without(node);
    }
    long top = points.isEmpty() ? Long.MIN_VALUE : points.get(points.size() - 1).index;
    for (NodeId node : now.keySet()) {
      Long index = Objects.requireNonNull(now.get(node));
      if (index >= top) {
        next = next.without(node);
      } else if (!behind.containsKey(node) || !index.equals(reported.get(node))) {
        next = next.with(node, points.get(firstPointAfter(points, index)).atMicros);
      }
    }
    return new CommitLag(points, now, next);
  }

  /** The indices of the points increase. */
  private static int firstPointAfter(Chronicle<Point> points, long index) {
    // A replica is usually behind by one point.
    int high = points.size();
    int low = high > 1 && points.get(high - 2).index <= index ? high - 1 : 0;
    return BinarySearch.first(low, high, i -> points.get(i).index > index);
  }

  /**
   * When a replica will count as lagging without further facts; null when it is not known to be
   * behind. The time before its start does not count, because it needs time to catch up.
   */
  @Nullable Long laggingFromMicros(NodeId node, long runningSinceMicros) {
    Long since = behind.get(node);
    return since == null ? null : (Long) (Math.max(since, runningSinceMicros) + LAGGING_MICROS);
  }
}
