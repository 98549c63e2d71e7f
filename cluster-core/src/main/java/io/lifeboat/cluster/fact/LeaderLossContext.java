package io.lifeboat.cluster.fact;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.quorum.Topology;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The situation of a leader: the voters, the running nodes, links with faults, and nodes that ask
 * for votes. Immutable.
 *
 * @param disturbed links between members with a fault on Raft messages, and when it ended
 * @param fault the latest fault that cuts links
 */
record LeaderLossContext(
    ClusterState cluster,
    long timeoutMicros,
    Map<Link, Long> disturbed,
    NodeMap<CampaignPeriod> asking,
    @Nullable LinkCutFault fault) {
  private static final long UNTOLD_TIMEOUT_MICROS = 500_000;
  private static final long NOT_ENDED = Long.MAX_VALUE;

  /**
   * A node asks again after one or two election timeouts. An election within this many timeouts
   * still belongs to the earlier cause.
   */
  private static final int TIMEOUTS_TO_SETTLE = 4;

  static final LeaderLossContext EMPTY =
      new LeaderLossContext(
          ClusterState.BLANK, UNTOLD_TIMEOUT_MICROS, Map.of(), NodeMap.empty(), null);

  record LinkCutFault(FailoverCause kind, @Nullable CommandId command) {}

  /**
   * A period in which a node kept asking for votes without a long pause.
   *
   * @param commitIndex the leader's last reported commit index in this period, or null
   * @param leaderCommitted whether that index has advanced, so that the leader was not lost at the
   *     start
   */
  record CampaignPeriod(
      long sinceMicros, long lastMicros, @Nullable Long commitIndex, boolean leaderCommitted) {
    CampaignPeriod until(long at) {
      return new CampaignPeriod(sinceMicros, at, commitIndex, leaderCommitted);
    }

    CampaignPeriod withCommitIndex(long index) {
      return leaderCommitted
          ? this
          : new CampaignPeriod(
              sinceMicros, lastMicros, index, commitIndex != null && index > commitIndex);
    }
  }

  /** Starts a run. */
  LeaderLossContext restart(int electionTimeoutMs) {
    return new LeaderLossContext(
        cluster, electionTimeoutMs * 1_000L, Map.of(), NodeMap.empty(), null);
  }

  LeaderLossContext with(ClusterState next) {
    return new LeaderLossContext(next, timeoutMicros, disturbed, asking, fault);
  }

  long settleMicros() {
    return TIMEOUTS_TO_SETTLE * timeoutMicros;
  }

  /**
   * Whether this member runs and can communicate with enough running members in both directions.
   */
  boolean canReachQuorum(NodeId node) {
    Topology topology = cluster.topology();
    for (NodeId voter : topology.voters()) {
      // Programs may pass the tracker only some facts, so a voter runs until one says otherwise.
      if (cluster.node(voter).status() == NodeStatus.NEW) {
        topology = topology.withRunning(voter);
      }
    }
    return topology.voters().isEmpty() || topology.canReachQuorum(node);
  }

  boolean isInjectedBy(@Nullable CommandId command) {
    return fault != null && Objects.equals(fault.command, command);
  }

  /** Whether a link between this member and another one has a fault, or had one a moment ago. */
  boolean isDisturbed(NodeId node, long now) {
    return disturbed.entrySet().stream()
        .anyMatch(entry ->
            (entry.getKey().from().equals(node) || entry.getKey().to().equals(node))
                && (entry.getValue() == NOT_ENDED || now - entry.getValue() <= settleMicros()));
  }

  /** When the nodes that are still asking for votes, and could be elected, first asked. */
  long detectionTime(long now) {
    long first = Long.MAX_VALUE;
    for (NodeId asker : candidatesAt(now)) {
      if (canReachQuorum(asker)) {
        first = Math.min(first, Objects.requireNonNull(asking.get(asker)).sinceMicros);
      }
    }
    return first == Long.MAX_VALUE ? now : first;
  }

  Set<NodeId> candidatesAt(long now) {
    NodeSet askers = NodeSet.NONE;
    for (NodeId node : asking.keySet()) {
      if (now - Objects.requireNonNull(asking.get(node)).lastMicros <= settleMicros()) {
        askers = askers.plus(node);
      }
    }
    return askers;
  }

  /** A round of requests that the leader has survived is no sign of its later loss. */
  LeaderLossContext asking(NodeId node, long at) {
    CampaignPeriod before = asking.get(node);
    if (before == null
        || at - before.lastMicros > settleMicros()
        || (before.leaderCommitted && at - before.sinceMicros >= timeoutMicros)) {
      return withAsking(asking.with(node, new CampaignPeriod(at, at, null, false)));
    }
    return withAsking(asking.with(node, before.until(at)));
  }

  LeaderLossContext withLeaderCommitIndex(long index) {
    NodeMap<CampaignPeriod> next = asking;
    for (Map.Entry<NodeId, CampaignPeriod> campaign : asking.entrySet()) {
      next = next.with(campaign.getKey(), campaign.getValue().withCommitIndex(index));
    }
    return withAsking(next);
  }

  private LeaderLossContext withAsking(NodeMap<CampaignPeriod> next) {
    return new LeaderLossContext(cluster, timeoutMicros, disturbed, next, fault);
  }

  LeaderLossContext withoutCandidates() {
    return withAsking(NodeMap.empty());
  }

  LeaderLossContext withFault(LinkCutFault next) {
    return new LeaderLossContext(cluster, timeoutMicros, disturbed, asking, next);
  }

  LeaderLossContext disturbed(Fact.LinkDisturbed f, long at) {
    Link link = new Link(f.from(), f.to());
    Set<NodeId> members = cluster.members().voters();
    if (!members.contains(f.from()) || !members.contains(f.to())) {
      return this;
    }
    boolean now =
        f.disturbances().stream()
            .filter(one -> one.hold() || !one.effect().isNone())
            .anyMatch(one ->
                one.touches(MessageKind.APPEND)
                    || one.touches(MessageKind.HEARTBEAT)
                    || one.touches(MessageKind.POLL)
                    || one.touches(MessageKind.VOTE));
    Map<Link, Long> next = new HashMap<>(disturbed);
    if (now) {
      next.put(link, NOT_ENDED);
    } else {
      next.computeIfPresent(link, (key, until) -> until == NOT_ENDED ? Long.valueOf(at) : until);
    }
    return new LeaderLossContext(cluster, timeoutMicros, ImmutableMap.copyOf(next), asking, fault);
  }
}
