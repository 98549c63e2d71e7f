package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.environment.Resources;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.membership.NodeProcesses;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.node.Outcomes;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the disk space for the nodes' logs. After a log could not grow, the engine continues but
 * is no longer reliable: a new leader may never commit, and a follower may never append again, even
 * when there is space. Other systems stop the process and let a supervisor restart it. This class
 * restarts the nodes once there is space, one at a time, the leader first.
 */
public final class DiskSpaceMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceMonitor.class);

  /** The engine starts a segment only when there is room for this many (SegmentedJournal). */
  private static final int SEGMENTS_NEEDED = 3;

  private static final int BYTES_PER_KB = 1_024;

  /** Prevents repeated restarts when a disk is near the limit. */
  private static final long RESTART_EVERY_MICROS = 30_000_000;

  private static final long SETTLE_MICROS = 1_000_000;

  /** If there is space but no ready leader for this long, a restart costs the clients nothing. */
  private static final long STUCK_MICROS = 8_000_000;

  private final long neededBytes;
  private final Gauge gauge;
  private final Nodes nodes;
  private final Set<NodeId> full = new HashSet<>();

  /**
   * For each node whose log may have failed since it started, the time when space became available.
   */
  private final Map<NodeId, Long> freedMicros = new HashMap<>();

  private final Map<NodeId, Long> restartedMicros = new HashMap<>();
  private int restarts;
  private volatile boolean restarting;
  private long calmMicros;

  /** Reads the state of the disk with a node's log. */
  interface Gauge {
    long freeBytes(NodeId node);

    /** Its mount point and name. */
    String disk(NodeId node);
  }

  /** Access to the nodes. */
  interface Nodes {
    /** The running nodes, the leader first. */
    List<NodeId> running();

    /** Whether all members run, vote and are connected, so that one of them can be restarted. */
    boolean areAllRunning();

    /** Whether there is a leader that can serve clients. */
    boolean hasReadyLeader();

    /** Reports a fact. */
    void publish(Fact fact);

    CompletionStage<Outcome> restart(CommandId id, NodeId node);
  }

  DiskSpaceMonitor(int segmentKb, Gauge gauge, Nodes nodes) {
    this.neededBytes = (long) SEGMENTS_NEEDED * segmentKb * BYTES_PER_KB;
    this.gauge = gauge;
    this.nodes = nodes;
  }

  /** Watches the real disks. */
  public static DiskSpaceMonitor of(
      ClusterContext context,
      NodeProcesses processes,
      RepairService repairs,
      AutoRepair autoRepair) {
    return new DiskSpaceMonitor(
        context.config.segmentKb(),
        new DataDisks(context.environment.resources(), context.data),
        new ClusterNodes(context, processes, repairs, autoRepair));
  }

  private record DataDisks(Resources resources, DataDirectory data) implements Gauge {
    @Override
    public long freeBytes(NodeId node) {
      // The engine makes the same check before it starts a segment. The result is also 0 when the
      // directory was deleted.
      Path directory = data.of(node);
      long free = resources.freeBytes(directory);
      return free > 0 || Files.isDirectory(directory) ? free : Long.MAX_VALUE;
    }

    @Override
    public String disk(NodeId node) {
      try {
        return Files.getFileStore(data.of(node)).toString();
      } catch (IOException e) {
        LOG.debug("The disk of {} has no known name", node, e);
        return data.of(node).toString();
      }
    }
  }

  private record ClusterNodes(
      ClusterContext context, NodeProcesses processes, RepairService repairs, AutoRepair autoRepair)
      implements Nodes {
    @Override
    public List<NodeId> running() {
      return context.runningNodes().stream()
          .sorted(Comparator.comparing(handle -> handle.report().role() != Role.LEADER))
          .map(NodeHandle::node)
          .toList();
    }

    @Override
    public boolean areAllRunning() {
      return context.runningNodes().size() == context.members().size()
          && !context.network.matrix().isPartitioned(context.members())
          && context.topology().learners().isEmpty()
          && !autoRepair.isRepairInProgress();
    }

    @Override
    public boolean hasReadyLeader() {
      return context.hasReadyLeader();
    }

    @Override
    public void publish(Fact fact) {
      context.publish(fact, null);
    }

    @Override
    public CompletionStage<Outcome> restart(CommandId id, NodeId node) {
      if (repairs.isKnownDamaged(node)) {
        // A restart would quarantine this node, perhaps when it is needed. A repair respects the
        // quorum.
        autoRepair.onFullDiskDamage(node);
        return Outcomes.ok();
      }
      NodeHandle handle = context.nodeHandle(node);
      return processes
          .restart(id, handle, 0)
          .whenComplete((outcome, error) ->
              context.run(() -> {
                if (handle.isQuarantined()) {
                  autoRepair.onFullDiskDamage(node);
                }
              }));
    }
  }

  /** Called several times a second on the conductor's thread. */
  public void sample(long nowMicros) {
    for (NodeId node : nodes.running()) {
      sample(node, gauge.freeBytes(node), nowMicros);
    }
    if (nodes.hasReadyLeader() || !full.isEmpty() || restarting) {
      calmMicros = nowMicros;
    }
    boolean stuck = nowMicros - calmMicros >= STUCK_MICROS;
    if (!restarting && (stuck || nodes.areAllRunning())) {
      restartNext(nowMicros);
    }
  }

  private void sample(NodeId node, long freeBytes, long nowMicros) {
    if (freeBytes < neededBytes) {
      freedMicros.remove(node);
      if (full.add(node)) {
        nodes.publish(new Fact.DiskSpace(node, gauge.disk(node), freeBytes, neededBytes));
      }
    } else if (freeBytes >= 2 * neededBytes && full.remove(node)) {
      freedMicros.put(node, nowMicros);
      nodes.publish(new Fact.DiskSpace(node, gauge.disk(node), freeBytes, neededBytes));
    }
  }

  private void restartNext(long nowMicros) {
    for (NodeId node : nodes.running()) {
      Long freed = freedMicros.get(node);
      Long last = restartedMicros.get(node);
      if (freed != null
          && nowMicros - freed >= SETTLE_MICROS
          && (last == null || nowMicros - last >= RESTART_EVERY_MICROS)) {
        freedMicros.remove(node);
        restartedMicros.put(node, nowMicros);
        restarts++;
        restarting = true;
        nodes
            .restart(new CommandId("disk-" + restarts), node)
            .whenComplete((outcome, error) -> restarting = false);
        return;
      }
    }
  }
}
