package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.LogsState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ReplicationState;
import io.lifeboat.console.application.state.SnapshotTransfer;
import java.util.HashMap;
import java.util.Map;

/** Updates the state of logs. */
final class LogsReducer {
  private LogsReducer() {}

  static LogsState onLogShape(LogsState before, Fact.LogShape f) {
    NodeLog log = before.log(f.node());
    return with(before, log.withShape(f.firstIndex(), f.snapshotIndex(), f.lastIndex(), f.runs()));
  }

  static LogsState onDiskSpace(LogsState before, Fact.DiskSpace f) {
    NodeMap<Fact.DiskSpace> disks = NodeMap.copyOf(before.disks());
    return before.withDisks(f.lacksSpace() ? disks.with(f.node(), f) : disks.without(f.node()));
  }

  /** Records that part of a snapshot was sent. */
  static LogsState onSnapshotChunkSent(LogsState before, Fact.MessageSent f, long atMicros) {
    SnapshotTransfer was = before.transfers().get(f.to());
    SnapshotTransfer now =
        was != null && was.continuesWith(f.from(), atMicros)
            ? was.plusPart(atMicros)
            : new SnapshotTransfer(
                f.from(), f.to(), atMicros, atMicros, 1, before.log(f.to()).lastIndex());
    return before.withTransfers(NodeMap.copyOf(before.transfers()).with(f.to(), now));
  }

  /** Ends all snapshot transfers to and from this node. */
  static LogsState endTransfers(LogsState before, NodeId node) {
    Map<NodeId, SnapshotTransfer> next = new HashMap<>(before.transfers());
    boolean changed =
        next.values().removeIf(each -> each.to().equals(node) || each.from().equals(node));
    return changed ? before.withTransfers(next) : before;
  }

  static LogsState onNodeLevels(LogsState logs, Fact.NodeLevels f) {
    SnapshotTransfer transfer = logs.transfers().get(f.node());
    LogsState before =
        transfer != null && f.commitIndex() > transfer.lastIndex()
            ? endTransfers(logs, f.node())
            : logs;
    NodeLog log = before.log(f.node());
    return with(before, log.withIndices(f.lastLogIndex(), f.commitIndex(), f.appliedIndex()));
  }

  static LogsState onLogOpened(LogsState before, NodeId node, long lastIndex) {
    NodeLog log = before.log(node);
    return with(before, log.withIndices(lastIndex, log.commitIndex(), log.appliedIndex()));
  }

  static LogsState onLogCompacted(LogsState before, Fact.LogCompacted f) {
    NodeLog log = before.log(f.node());
    long snapshotIndex = Math.max(log.snapshotIndex(), f.snapshotIndex());
    return with(before, log.withShape(f.firstIndex(), snapshotIndex, log.lastIndex(), log.runs()));
  }

  static LogsState onEntriesFetched(LogsState before, Fact.LogEntries f) {
    NodeLog log = before.log(f.node());
    return with(before, log.withFetched(log.fetched().plus(f.entries())));
  }

  static LogsState onReplication(LogsState before, Fact.Replication f) {
    Map<NodeId, ReplicationState> next =
        NodeMap.copyOf(before.replication())
            .with(f.leader(), new ReplicationState(f.leader(), f.term(), f.members()));
    return before.withReplication(next);
  }

  /** Drops a former leader's information about other members, which is out of date. */
  static LogsState onLeadershipLost(LogsState before, NodeId node) {
    if (!before.replication().containsKey(node)) {
      return before;
    }
    return before.withReplication(NodeMap.copyOf(before.replication()).without(node));
  }

  /** Called when a node's files were deleted. */
  static LogsState onNodeRemoved(LogsState before, NodeId node) {
    return onLeadershipLost(before.withLogs(NodeMap.copyOf(before.logs()).without(node)), node);
  }

  private static LogsState with(LogsState before, NodeLog log) {
    return before.withLogs(NodeMap.copyOf(before.logs()).with(log.node(), log));
  }
}
