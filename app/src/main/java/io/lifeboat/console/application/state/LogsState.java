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
public record LogsState(
    Map<NodeId, NodeLog> logs,
    Map<NodeId, ReplicationState> replication,
    Map<NodeId, SnapshotTransfer> transfers,
    Map<NodeId, Fact.DiskSpace> disks,
    PaxosSlots slots,
    CommittedLog committed) {
  public static final LogsState NONE =
      new LogsState(Map.of(), Map.of(), Map.of(), Map.of(), PaxosSlots.NONE, CommittedLog.NONE);

  public LogsState {
    logs = NodeMap.copyOf(logs);
    replication = NodeMap.copyOf(replication);
    transfers = NodeMap.copyOf(transfers);
    disks = NodeMap.copyOf(disks);
  }

  public LogsState withLogs(Map<NodeId, NodeLog> next) {
    return new LogsState(next, replication, transfers, disks, slots, committed);
  }

  public LogsState withReplication(Map<NodeId, ReplicationState> next) {
    return new LogsState(logs, next, transfers, disks, slots, committed);
  }

  public LogsState withTransfers(Map<NodeId, SnapshotTransfer> next) {
    return new LogsState(logs, replication, next, disks, slots, committed);
  }

  public LogsState withDisks(Map<NodeId, Fact.DiskSpace> next) {
    return new LogsState(logs, replication, transfers, next, slots, committed);
  }

  public LogsState with(PaxosSlots next) {
    return new LogsState(logs, replication, transfers, disks, next, committed);
  }

  @SuppressWarnings("ReferenceEquality") // Unchanged parts are shared between states.
  public LogsState with(CommittedLog next) {
    return next == committed
        ? this
        : new LogsState(logs, replication, transfers, disks, slots, next);
  }

  /** The log of this node; an empty one without reports. */
  public NodeLog log(NodeId node) {
    NodeLog log = logs.get(node);
    return log == null ? NodeLog.empty(node) : log;
  }

  /** This leader's information about the other members, or null. */
  public @Nullable ReplicationState replicationBy(NodeId leader) {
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
