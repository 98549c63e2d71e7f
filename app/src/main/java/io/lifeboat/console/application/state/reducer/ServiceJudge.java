package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.BreakerState;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.DegradeSwitch;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.ElectionWinner;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ConsoleState.Phase;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.headline.WriteRefusal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides whether the service is up, degraded or down. */
public final class ServiceJudge {
  private ServiceJudge() {}

  /** Whether the nodes can serve. A service that is not down counts as up, until {@link #judge}. */
  static ServiceState ofNodes(StateBuilder state) {
    ClusterState cluster = state.cluster;
    Topology topology = cluster.topology();
    ElectionWinner elected = cluster.elected();
    NodeId leader = cluster.leader();
    boolean ready = leader != null && cluster.isReady(leader);
    int voters = topology.voters().size();
    int available = voters == 0 ? 0 : topology.availableCount(leader);
    int quorum = voters == 0 ? 0 : topology.quorum();
    int margin = voters == 0 ? 0 : topology.margin(leader);
    // Only an acknowledgement ends an outage. A store that refuses gives none, nor do idle clients.
    boolean refuses = ready && state.run.deployment().external().refusesWrites();
    boolean isIdle = !state.workload.enabled() && state.client.inFlight() == 0;
    Long downSinceMicros = refuses || isIdle ? null : state.downSinceMicros;
    boolean isDown = downSinceMicros != null || margin < 0 || !ready;
    boolean isKnown = state.run.phase() == Phase.RUNNING && !state.run.unserved();
    return new ServiceState(
        !isKnown ? ServiceStatus.UNKNOWN : isDown ? ServiceStatus.DOWN : ServiceStatus.UP,
        leader,
        leader != null && elected != null
            ? elected.term()
            : highestTermOf(state.nodes.views(), topology, elected),
        ready,
        voters,
        available,
        quorum,
        margin,
        // A single voter has no peer whose silence it could report.
        !state.ledger.hidden()
            || state.reachability.isComplete()
            || margin < 0
            || (ready && voters == 1),
        downSinceMicros);
  }

  /** Whether the quorum is lost, or out of the clients' reach. */
  public static boolean lacksQuorum(ServiceState service, Topology topology) {
    return (service.voters() > 0 && service.margin() < 0)
        || (topology.hasQuorum()
            && topology.marginForClient(null, node -> topology.isLinked(NodeId.CLIENT, node)) < 0);
  }

  /**
   * Whether an answer can only be a replica's. A new leader may answer before it is reported, and a
   * trainee learns late that the quorum is back, so those count only while reads go to replicas.
   */
  static boolean isLeaderless(StateBuilder state) {
    ServiceState service = state.service;
    if (service.status() == ServiceStatus.UNKNOWN) {
      return false;
    }
    boolean lacksQuorum = lacksQuorum(service, state.cluster.topology());
    return state.degradation.isOn(DegradeSwitch.STALE_READS)
        ? lacksQuorum || !service.leaderReady()
        : lacksQuorum && !state.ledger.hidden();
  }

  /** Without a leader, the term of the members that could elect one. */
  private static long highestTermOf(
      List<ObservedNode> nodes, Topology topology, @Nullable ElectionWinner elected) {
    Set<NodeId> group = topology.largestGroup(null);
    long highest = elected == null ? 0 : elected.term();
    for (ObservedNode node : nodes) {
      highest = group.contains(node.node()) ? Math.max(highest, node.term()) : highest;
    }
    return highest;
  }

  /** Adds what clients get. */
  static ServiceState judge(ConsoleState state) {
    ServiceState service = state.service();
    return switch (service.status()) {
      case UNKNOWN, DOWN -> service;
      case UP, DEGRADED ->
          service.with(
              service.hasBareQuorum() || isImpaired(state)
                  ? ServiceStatus.DEGRADED
                  : ServiceStatus.UP);
    };
  }

  /** Whether clients get less than the full service, on purpose or not. */
  public static boolean isImpaired(ConsoleState state) {
    BreakerView breaker = state.degradation().gateway().breaker();
    return state.isDegraded()
        || (breaker != null && breaker.state() == BreakerState.OPEN)
        || WriteRefusal.of(state).isPresent()
        || RequestAlarms.areFailing(state);
  }
}
