package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.command.NemesisCommand.SlowDisk;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.LinkDisturbance;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How many nodes may fail before clients lose the service. The margin of a quorum counts every
 * voter that runs and is connected. This counts only those that keep up and can vote in time, so
 * every sentence that promises a number uses it.
 *
 * @param slowNodes they cannot store entries or votes in time
 * @param slowLinks they cannot carry entries or votes in time
 */
public record Reserve(Set<NodeId> slowNodes, Set<Link> slowLinks) {
  private static final Set<AlarmKind> SIGNS_OF_SLOW_NODE =
      ImmutableSet.of(AlarmKind.SLOW_DISK, AlarmKind.REPLICA_LAGGING, AlarmKind.DISK_FULL);

  /** A disk keeps up if it can do more writes a second than this, and than the load asks for. */
  private static final int LEAST_WRITES_PER_SECOND = 100;

  private static final double MOST_LOSS_PERCENT = 10;

  /** This carries the largest write within the default timeouts. */
  private static final int LEAST_BYTES_PER_SECOND = 130_000;

  public static Reserve of(ConsoleState state) {
    Set<NodeId> nodes = new HashSet<>();
    state
        .alarms()
        .standing()
        .filter(alarm -> SIGNS_OF_SLOW_NODE.contains(alarm.key().kind()))
        .forEach(alarm -> nodes.addAll(alarm.key().subject().nodes()));
    // An idle node writes nothing, so only the fault shows that it cannot keep up.
    state.faults().stream()
        .filter(fault -> delaysVotes(fault, state))
        .forEach(fault -> nodes.addAll(fault.targets()));
    return new Reserve(
        nodes,
        state.links().known().values().stream()
            .filter(link -> !link.disturbances().isEmpty() && !isTimely(link, state))
            .map(LinkState::link)
            .collect(Collectors.toSet()));
  }

  /** For the cluster as it is. */
  public static int marginOf(ConsoleState state) {
    return of(state).margin(state.topology(), state.service().leader());
  }

  private static boolean delaysVotes(InjectedFault fault, ConsoleState state) {
    return switch (fault.kind()) {
      case STARVED_HOST, CONNECTIONS -> true;
      case SLOW_DISK ->
          !(state.commandOf(fault).orElse(null) instanceof SlowDisk slow)
              || 1_000.0 / slow.delayMs()
                  <= Math.max(LEAST_WRITES_PER_SECOND, state.workload().operationsPerSecond());
      default -> false;
    };
  }

  /** A pre-vote and a vote, each with its response, must fit into one election timeout. */
  private static boolean isTimely(LinkState link, ConsoleState state) {
    long delayMs = 0;
    double lossPercent = 0;
    for (LinkDisturbance disturbance : link.disturbances()) {
      LinkEffect effect = disturbance.effect();
      boolean isNarrow =
          effect.bytesPerSecond() > 0 && effect.bytesPerSecond() < LEAST_BYTES_PER_SECOND;
      if (disturbance.hold() || effect.cut() || isNarrow) {
        return false;
      }
      delayMs += effect.delayMs() + effect.jitterMs();
      lossPercent += effect.lossPercent();
    }
    return 4 * delayMs < state.electionTimeoutMs() && lossPercent <= MOST_LOSS_PERCENT;
  }

  /** Negative without a quorum. It is 0 if the quorum depends on what is slow. */
  public int margin(Topology topology, @Nullable NodeId leader) {
    int ofQuorum = topology.voters().isEmpty() ? 0 : topology.margin(leader);
    if (ofQuorum <= 0) {
      return ofQuorum;
    }
    // Any node that reaches a majority may win the next election, also one that clients cannot
    // reach.
    List<NodeId> candidates = topology.running().stream().filter(topology::canReachQuorum).toList();
    long reached =
        candidates.stream().filter(node -> topology.isLinked(NodeId.CLIENT, node)).count();
    boolean mayLoseClients = reached > 0 && reached < candidates.size();
    return mayLoseClients ? 0 : Math.clamp(timely(topology).margin(leader), 0, ofQuorum);
  }

  /** Whether there is a quorum, but only with a slow node or link. */
  public boolean isQuorumSlow(Topology topology) {
    return topology.hasQuorum() && !timely(topology).hasQuorum();
  }

  Topology timely(Topology topology) {
    return new Topology(
        topology.voters(),
        Sets.difference(topology.running(), slowNodes),
        Sets.union(topology.cut(), slowLinks));
  }
}
