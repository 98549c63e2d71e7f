package io.lifeboat.console.application.state;

import io.lifeboat.cluster.fact.CommittedLog;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The logs of all nodes.
 *
 * @param logs the log of each node; it is kept after the node has stopped, like its files
 * @param replication the information of each leader, including stale ones, about the other members
 * @param transfers snapshots in progress, by receiver
 * @param disks the latest report for each disk with logs; disks without a report have space
 */
public record LogsView(
    Map<NodeId, NodeLog> logs,
    Map<NodeId, ReplicationView> replication,
    Map<NodeId, SnapshotTransfer> transfers,
    Map<NodeId, Fact.DiskSpace> disks,
    SlotsView slots,
    CommittedLog committed) {
  public static final LogsView NONE =
      new LogsView(Map.of(), Map.of(), Map.of(), Map.of(), SlotsView.NONE, CommittedLog.NONE);

  public LogsView {
    logs = NodeMap.copyOf(logs);
    replication = NodeMap.copyOf(replication);
    transfers = NodeMap.copyOf(transfers);
    disks = NodeMap.copyOf(disks);
  }

  public LogsView withLogs(Map<NodeId, NodeLog> next) {
    return new LogsView(next, replication, transfers, disks, slots, committed);
  }

  public LogsView withReplication(Map<NodeId, ReplicationView> next) {
    return new LogsView(logs, next, transfers, disks, slots, committed);
  }

  public LogsView withTransfers(Map<NodeId, SnapshotTransfer> next) {
    return new LogsView(logs, replication, next, disks, slots, committed);
  }

  public LogsView withDisks(Map<NodeId, Fact.DiskSpace> next) {
    return new LogsView(logs, replication, transfers, next, slots, committed);
  }

  public LogsView with(SlotsView next) {
    return new LogsView(logs, replication, transfers, disks, next, committed);
  }

  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  public LogsView with(CommittedLog next) {
    return next == committed
        ? this
        : new LogsView(logs, replication, transfers, disks, slots, next);
  }

  /** The log of this node; an empty one without reports. */
  public NodeLog log(NodeId node) {
    NodeLog log = logs.get(node);
    return log == null ? NodeLog.empty(node) : log;
  }

  /** This leader's information about the other members, or null. */
  public @Nullable ReplicationView replicationBy(NodeId leader) {
    return replication.get(leader);
  }

  /** Whether only one part of a snapshot was sent to this node so far. */
  public boolean isFirstPart(NodeId to) {
    SnapshotTransfer transfer = transfers.get(to);
    return transfer != null && transfer.parts() == 1;
  }

  /** The lowest first index and the highest last index of all logs, for the scale of a display. */
  public long firstIndex() {
    return logs.values().stream()
        .filter(NodeLog::isShapeKnown)
        .mapToLong(NodeLog::firstIndex)
        .min()
        .orElse(0);
  }

  public long lastIndex() {
    return logs.values().stream().mapToLong(NodeLog::lastIndex).max().orElse(0);
  }
}
