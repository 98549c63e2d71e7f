package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.LogsView;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ReplicationView;
import io.lifeboat.console.application.state.SnapshotTransfer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Updates the state of logs. */
final class LogsReducer {
  private LogsReducer() {}

  static LogsView onLogShape(LogsView before, Fact.LogShape f) {
    return updateLog(
        before,
        f.node(),
        log ->
            new NodeLog(
                f.node(),
                f.firstIndex(),
                f.snapshotIndex(),
                f.lastIndex(),
                log.commitIndex(),
                log.appliedIndex(),
                f.runs(),
                log.fetched()));
  }

  static LogsView onDiskSpace(LogsView before, Fact.DiskSpace f) {
    Map<NodeId, Fact.DiskSpace> next = new HashMap<>(before.disks());
    if (f.lacksSpace()) {
      next.put(f.node(), f);
    } else {
      next.remove(f.node());
    }
    return before.withDisks(next);
  }

  /** Records that part of a snapshot was sent. */
  static LogsView onSnapshotChunkSent(LogsView before, Fact.MessageSent f, long atMicros) {
    SnapshotTransfer was = before.transfers().get(f.to());
    SnapshotTransfer now =
        was != null && was.continuesWith(f.from(), atMicros)
            ? was.plusPart(atMicros)
            : new SnapshotTransfer(
                f.from(), f.to(), atMicros, atMicros, 1, before.log(f.to()).lastIndex());
    Map<NodeId, SnapshotTransfer> next = new HashMap<>(before.transfers());
    next.put(f.to(), now);
    return before.withTransfers(next);
  }

  /** Ends all snapshot transfers to and from this node. */
  static LogsView endTransfers(LogsView before, NodeId node) {
    Map<NodeId, SnapshotTransfer> next = new HashMap<>(before.transfers());
    boolean changed =
        next.values().removeIf(each -> each.to().equals(node) || each.from().equals(node));
    return changed ? before.withTransfers(next) : before;
  }

  static LogsView onNodeLevels(LogsView view, Fact.NodeLevels f) {
    SnapshotTransfer transfer = view.transfers().get(f.node());
    LogsView before =
        transfer != null && f.commitIndex() > transfer.lastIndex()
            ? endTransfers(view, f.node())
            : view;
    NodeLog log = before.log(f.node());
    return with(
        before,
        new NodeLog(
            f.node(),
            log.firstIndex(),
            log.snapshotIndex(),
            f.lastLogIndex(),
            f.commitIndex(),
            f.appliedIndex(),
            log.runs(),
            log.fetched()));
  }

  static LogsView onLogOpened(LogsView before, NodeId node, long lastIndex) {
    return updateLog(
        before,
        node,
        log ->
            new NodeLog(
                node,
                log.firstIndex(),
                log.snapshotIndex(),
                lastIndex,
                log.commitIndex(),
                log.appliedIndex(),
                log.runs(),
                log.fetched()));
  }

  static LogsView onLogCompacted(LogsView before, Fact.LogCompacted f) {
    return updateLog(
        before,
        f.node(),
        log ->
            new NodeLog(
                f.node(),
                f.firstIndex(),
                Math.max(log.snapshotIndex(), f.snapshotIndex()),
                log.lastIndex(),
                log.commitIndex(),
                log.appliedIndex(),
                log.runs(),
                log.fetched()));
  }

  static LogsView onEntriesFetched(LogsView before, Fact.LogEntries f) {
    return updateLog(
        before,
        f.node(),
        log ->
            new NodeLog(
                f.node(),
                log.firstIndex(),
                log.snapshotIndex(),
                log.lastIndex(),
                log.commitIndex(),
                log.appliedIndex(),
                log.runs(),
                log.fetched().plus(f.entries())));
  }

  static LogsView onReplication(LogsView before, Fact.Replication f, long atMicros) {
    Map<NodeId, ReplicationView> next =
        NodeMap.copyOf(before.replication())
            .with(f.leader(), new ReplicationView(f.leader(), f.term(), f.members(), atMicros));
    return before.withReplication(next);
  }

  /** Drops a former leader's information about other members, which is out of date. */
  static LogsView onLeadershipLost(LogsView before, NodeId node) {
    if (!before.replication().containsKey(node)) {
      return before;
    }
    Map<NodeId, ReplicationView> next = NodeMap.copyOf(before.replication()).without(node);
    return before.withReplication(next);
  }

  /** Called when a node's files were deleted. */
  static LogsView onNodeRemoved(LogsView before, NodeId node) {
    Map<NodeId, NodeLog> next = NodeMap.copyOf(before.logs()).without(node);
    return onLeadershipLost(before.withLogs(next), node);
  }

  private static LogsView updateLog(LogsView before, NodeId node, UnaryOperator<NodeLog> change) {
    return with(before, change.apply(before.log(node)));
  }

  private static LogsView with(LogsView before, NodeLog log) {
    Map<NodeId, NodeLog> next = NodeMap.copyOf(before.logs()).with(log.node(), log);
    return before.withLogs(next);
  }
}
