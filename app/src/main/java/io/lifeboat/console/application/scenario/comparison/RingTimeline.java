package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.RingMoment;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The node states of one compared algorithm over the course of its run. */
public record RingTimeline(Algorithm algorithm, List<NodeSample> changes) {
  public RingTimeline {
    changes = List.copyOf(changes);
  }

  /** The state of a node from this time on. */
  public record NodeSample(
      long atMs,
      NodeId node,
      NodeStatus status,
      Role role,
      long term,
      boolean ready,
      boolean cutOff) {}

  static Optional<RingTimeline> of(ComparedRun run) {
    Algorithm algorithm = run.variant().algorithm();
    List<RingMoment> nodes = run.nodes();
    return algorithm == null || nodes == null
        ? Optional.empty()
        : Optional.of(
            new RingTimeline(algorithm, nodes.stream().map(RingTimeline::toNodeState).toList()));
  }

  private static NodeSample toNodeState(RingMoment of) {
    return new NodeSample(
        of.atMs(), of.node(), of.status(), of.role(), of.term(), of.ready(), of.cutOff());
  }

  /**
   * The rule for leader eligibility, which is the main difference (Howard and Mortier, "Paxos vs
   * Raft", 2020).
   */
  public PaxosMsg eligibilityRule() {
    return algorithm == Algorithm.RAFT ? PaxosMsg.RAFT_LEADS : PaxosMsg.PAXOS_LEADS;
  }

  /** All nodes at this time, ordered by number. */
  public List<NodeSample> nodesAt(long ms) {
    Map<NodeId, NodeSample> nodes = new TreeMap<>();
    changes.stream()
        .filter(each -> each.atMs() <= ms)
        .forEach(each -> nodes.put(each.node(), each));
    return List.copyOf(nodes.values());
  }

  /** The reachable leader with the highest term at this time. */
  public Optional<NodeSample> leaderAt(long ms) {
    return nodesAt(ms).stream()
        .filter(node ->
            node.role() == Role.LEADER && node.status() == NodeStatus.RUNNING && !node.cutOff())
        .max(Comparator.comparingLong(NodeSample::term));
  }

  public Text describeAt(long ms) {
    return leaderAt(ms)
        .map(leader ->
            Text.of(leader.ready() ? PaxosMsg.RING_READY : PaxosMsg.RING_ELECTED, leader.node()))
        .orElse(Text.of(PaxosMsg.RING_NO_LEADER));
  }
}
