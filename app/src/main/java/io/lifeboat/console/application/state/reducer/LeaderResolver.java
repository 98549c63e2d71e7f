package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.ElectionWinner;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.ServiceState;
import io.lifeboat.console.application.state.ServiceStatus;
import io.lifeboat.console.application.state.timeline.IsolationSpan;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.NodeMoment;
import io.lifeboat.console.application.state.timeline.RoleBand;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Determines the leader and the status of the service. */
public final class LeaderResolver {
  private LeaderResolver() {}

  /** A service that is not down counts as up here. {@link ServiceJudge} then looks closer. */
  static ServiceState service(
      List<ObservedNode> nodes,
      ClusterState cluster,
      boolean served,
      boolean storeRefuses,
      boolean complete,
      @Nullable Long unacknowledgedSinceMicros) {
    Topology topology = cluster.topology();
    ElectionWinner elected = cluster.elected();
    NodeId leaderId = cluster.leader();
    boolean ready = leaderId != null && cluster.isReady(leaderId);
    int voters = topology.voters().size();
    int available = voters == 0 ? 0 : topology.availableCount(leaderId);
    int quorum = voters == 0 ? 0 : topology.quorum();
    int margin = available - quorum;
    // Only an acknowledgement ends an outage, and a store that refuses gives none.
    Long downSinceMicros = ready && storeRefuses ? null : unacknowledgedSinceMicros;
    boolean down = downSinceMicros != null || margin < 0 || !ready;
    return new ServiceState(
        !served ? ServiceStatus.UNKNOWN : down ? ServiceStatus.DOWN : ServiceStatus.UP,
        leaderId,
        leaderId != null && elected != null
            ? elected.term()
            : highestTermOf(nodes, topology, elected),
        ready,
        voters,
        available,
        quorum,
        margin,
        complete || margin < 0,
        downSinceMicros);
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

  /** The leader for the timeline; null before the first one. */
  static @Nullable LeadershipSpan leadership(
      ServiceState service, @Nullable ElectionWinner elected) {
    return elected == null
        ? null
        : new LeadershipSpan(service.leader(), service.term(), service.leaderReady());
  }

  /** The nodes for the timeline. */
  static List<NodeMoment> moments(List<ObservedNode> nodes) {
    List<NodeMoment> moments = new ArrayList<>(nodes.size());
    for (ObservedNode node : nodes) {
      moments.add(moment(node));
    }
    return moments;
  }

  private static NodeMoment moment(ObservedNode node) {
    boolean takesPart =
        switch (node.status()) {
          case STARTING, RUNNING, FROZEN -> node.role() != Role.INACTIVE;
          case NEW, STOPPED, KILLED, QUARANTINED, REMOVED -> false;
        };
    IsolationSpan cut =
        node.cutOff()
            ? IsolationSpan.FULLY
            : node.contact().partlyCut() ? IsolationSpan.PARTLY : null;
    return new NodeMoment(
        node.node(),
        node.status(),
        takesPart ? new RoleBand(node.role(), node.term(), node.ready(), node.staleLeader()) : null,
        cut);
  }
}
