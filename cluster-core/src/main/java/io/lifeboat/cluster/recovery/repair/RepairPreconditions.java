package io.lifeboat.cluster.recovery.repair;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.detection.replicas.ReplicaArbiter;
import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.engine.ReconfigurableNodeProcess;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.node.ClusterContext;
import io.lifeboat.cluster.node.NodeHandle;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a repair is safe now, and says what it waits for. Runs on the conductor's thread.
 */
final class RepairPreconditions {

  /** An obstacle that is gone sooner, such as an election, is not worth an event. */
  private static final long ANNOUNCE_AFTER_MICROS = 1_000_000;

  private final ClusterContext context;
  private final ReplicaArbiter arbiter;
  private final Map<NodeId, Wait> waits = new HashMap<>();

  /** The leader's commit index at the last three ticks, oldest first. */
  private final Deque<Long> commitIndices = new ArrayDeque<>(List.of(0L, 0L, 0L));

  private record Wait(Phrase obstacle, long sinceMicros, boolean isAnnounced) {}

  RepairPreconditions(ClusterContext context, ReplicaArbiter arbiter) {
    this.context = context;
    this.arbiter = arbiter;
  }

  /** Call this a few times a second. */
  void tick(Predicate<NodeId> isDue) {
    waits.keySet().removeIf(isDue.negate());
    context
        .leader()
        .ifPresent(leader -> {
          commitIndices.removeFirst();
          commitIndices.addLast(leader.report().commitIndex());
        });
  }

  /** Why not even an operator may replace this node's copy. */
  Optional<Phrase> riskToData(NodeId node) {
    NodeSet disputed = arbiter.disputed();
    // A node that is rebuilt from the log becomes a new witness, unlike a copy of a state.
    boolean copiesState = context.engine.has(Engine.Capability.STATE_COPY);
    boolean isParty = disputed.contains(node) && !isQuarantined(node);
    if (isParty || (copiesState && !disputed.isEmpty())) {
      return Optional.of(Explanation.STATE_DISPUTED.of(disputed));
    }
    return context.topology().isLastCopy(node) && context.members().size() > 1
        ? Optional.of(Explanation.LAST_INTACT_COPY.of(node))
        : Optional.empty();
  }

  /** Why the node would stay outside after its removal. If it leads, any voter may follow it. */
  Optional<Phrase> obstacleToRejoining(NodeId node) {
    NodeHandle leader = context.leader().orElse(null);
    ReconfigurableNodeProcess process = leader == null ? null : leader.membership();
    if (leader == null || process == null) {
      return Optional.empty();
    }
    Topology left = context.topology().withoutRunning(node);
    return (leader.node().equals(node) ? left.workingGroup(null) : Set.of(leader.node()))
        .stream()
            .flatMap(next -> process.refusalToAddAgain(node, left.reachableFrom(next)).stream())
            .findFirst();
  }

  private boolean isQuarantined(NodeId node) {
    return context.nodeHandle(node).isQuarantined();
  }

  /** Whether an automatic repair may start. A lasting obstacle is reported once. */
  boolean mayStart(NodeId node) {
    Phrase obstacle =
        arbiter.disputed().contains(node)
            ? Explanation.STATE_DISPUTED.of(arbiter.disputed())
            : riskToData(node).or(() -> riskToService(node)).orElse(null);
    if (obstacle == null) {
      waits.remove(node);
      return true;
    }
    long now = context.facts.nowMicros();
    Wait wait = waits.get(node);
    if (wait == null || !wait.obstacle.equals(obstacle)) {
      waits.put(node, new Wait(obstacle, now, false));
    } else if (!wait.isAnnounced && now - wait.sinceMicros >= ANNOUNCE_AFTER_MICROS) {
      waits.put(node, new Wait(obstacle, wait.sinceMicros, true));
      context.publish(new Fact.RepairWaiting(node, obstacle), null);
    }
    return false;
  }

  private Optional<Phrase> riskToService(NodeId node) {
    NodeId leader = context.leader().map(each -> each.node()).orElse(null);
    Topology left = replicating().withoutRunning(node);
    if (left.voters().stream().filter(voter -> !isQuarantined(voter)).count() < left.quorum()) {
      return Optional.of(Explanation.REPAIR_NEEDS_RECOVERY.of());
    }

    Topology all = context.topology();
    if (leader == null
        && all.running().equals(all.voters())
        && all.cut().isEmpty()
        && !all.hasIntactMajority()) {
      return Optional.of(Explanation.REPAIR_NEEDS_ELECTION.of(node));
    }
    Set<NodeId> working =
        leader != null && !leader.equals(node)
            ? left.reachableFrom(leader)
            : left.workingGroup(null);
    if (working.size() < left.quorum()) {
      NodeSet awaited = NodeSet.copyOf(context.members()).minus(node).minusAll(working);
      return Optional.of(
          awaited.isEmpty()
              ? Explanation.REPAIR_NEEDS_VOTERS.of(node)
              : Explanation.REPAIR_NEEDS_QUORUM.of(node, awaited));
    }
    if (leader == null) {
      return Optional.of(Explanation.REPAIR_NEEDS_LEADER.of());
    }
    return left.sourcesFor(node).isEmpty()
        ? Optional.of(Explanation.REPAIR_NEEDS_SOURCE.of(node))
        : Optional.empty();
  }

  /**
   * The cluster as far as it can be relied on to commit entries: without links that lose or hold
   * them, and without nodes that are stopping, are behind, or do not answer the leader.
   */
  Topology replicating() {
    Topology topology = context.topology().withCutLinks(context.network.unreliableLinks());
    for (NodeHandle member : context.runningNodes()) {
      if (member.isLeaving()
          || member.busyWith() == Explanation.STOPPING
          || member.report().commitIndex() < commitIndices.getFirst()) {
        topology = topology.withoutRunning(member.node());
      }
    }
    List<LinkSuspicion> heard =
        context
            .leader()
            .map(NodeHandle::process)
            .map(process -> process.suspicions(context.members()))
            .orElse(List.of());
    for (LinkSuspicion link : heard) {
      if (link.silentMs() >= context.config.electionTimeoutMs()) {
        topology = topology.withoutRunning(link.of());
      }
    }
    return topology;
  }
}
