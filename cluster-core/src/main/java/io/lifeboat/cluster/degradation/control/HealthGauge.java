package io.lifeboat.cluster.degradation.control;

import io.lifeboat.cluster.degradation.QueuePeak;
import io.lifeboat.cluster.degradation.gateway.Gateway;
import io.lifeboat.cluster.environment.Resources;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeReport;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.quorum.Topology;
import java.util.List;
import java.util.function.Predicate;

/**
 * Measures the cluster for policies, as its clients reach it. Confined to the conductor's thread.
 */
public final class HealthGauge {
  private static final long DISK_EVERY_MICROS = 5_000_000;
  private static final long RECENT_EVERY_MICROS = 250_000;

  private final ClusterContext context;
  private final Gateway gateway;
  private final StaleReader replicas;
  private final Predicate<NodeId> isInDoubt;
  private final QueuePeak queue = new QueuePeak();
  private StaleReader.Freshness freshness = new StaleReader.Freshness(0, 0);
  private double diskFree = 1;
  private long diskLookedMicros = -DISK_EVERY_MICROS;
  private Gateway.RecentResults recent = new Gateway.RecentResults(0, 0, 0);
  private long recentLookedMicros = -RECENT_EVERY_MICROS;

  public HealthGauge(
      ClusterContext context, Gateway gateway, StaleReader replicas, Predicate<NodeId> isInDoubt) {
    this.replicas = replicas;
    this.context = context;
    this.gateway = gateway;
    this.isInDoubt = isInDoubt;
  }

  /**
   * @param level the level of the previous tick
   * @param levelAgeMillis how long this level has been in force
   */
  Health measure(ServiceLevel level, long levelAgeMillis) {
    long now = context.facts.nowMicros();
    sample(now);
    List<NodeHandle> running = context.runningNodes();
    Topology topology = context.topology();
    NodeHandle leader =
        context.leader().filter(handle -> topology.canReachQuorum(handle.node())).orElse(null);
    int margin =
        topology.marginForClient(
            leader == null ? null : leader.node(), context.network::isLinkedToClient);
    boolean leaderKnown = leader != null && context.network.isLinkedToClient(leader.node());
    if (leaderKnown && context.hasReadyLeader()) {
      replicas.ages.sample(context.replicas(), now);
    }
    freshness = replicas.freshness();
    return new Health(
        margin >= 0,
        leaderKnown,
        margin,
        leader == null ? 0 : commitLag(leader),
        applyLag(running),
        queue.next(gateway.queueDepth(), leaderKnown, now),
        running.stream().map(NodeHandle::node).noneMatch(isInDoubt),
        recent.p99Millis(),
        recent.errorRate(),
        recent.samples(),
        (now - freshness.newestMicros()) / 1_000,
        diskFree,
        level,
        levelAgeMillis);
  }

  /** That of the last measurement. */
  StaleReader.Freshness freshness() {
    return freshness;
  }

  /** Whether the clients reach a quorum now, which may be news since the last measurement. */
  boolean hasQuorum() {
    return context.topology().marginForClient(null, context.network::isLinkedToClient) >= 0;
  }

  private void sample(long now) {
    if (now - recentLookedMicros >= RECENT_EVERY_MICROS) {
      recentLookedMicros = now;
      recent = gateway.recentResults();
    }
    if (now - diskLookedMicros >= DISK_EVERY_MICROS) {
      diskLookedMicros = now;
      Resources resources = context.environment.resources();
      long total = resources.totalBytes(context.data.root());
      diskFree = total <= 0 ? 1 : (double) resources.freeBytes(context.data.root()) / total;
    }
  }

  private static long commitLag(NodeHandle leader) {
    NodeReport report = leader.report();
    return Math.max(0, report.lastLogIndex() - report.commitIndex());
  }

  private static long applyLag(List<NodeHandle> running) {
    long most = 0;
    for (NodeHandle handle : running) {
      NodeReport report = handle.report();
      most = Math.max(most, report.commitIndex() - report.appliedIndex());
    }
    return most;
  }
}
