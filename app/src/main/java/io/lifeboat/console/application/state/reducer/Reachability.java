package io.lifeboat.console.application.state.reducer;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.LinkSuspicion;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.DetectionState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes respond, as far as an operator can tell without seeing other actors' faults. A leader
 * that hears a majority is decisive: a member that it does not hear cannot contribute to a
 * majority, whatever the reason. Without such a leader, only silent processes are known to be lost.
 *
 * @param spokeMicros when each node last reported anything
 * @param leader the leader that hears a majority, or null
 * @param judgedMicros the time of the last update
 * @param awaited members that this leader has not heard since its election
 * @param unreachable running nodes that do not respond
 */
record Reachability(
    Map<NodeId, Long> spokeMicros,
    @Nullable NodeId leader,
    long judgedMicros,
    Set<NodeId> awaited,
    Set<NodeId> unreachable) {
  static final Reachability NONE = new Reachability(Map.of(), null, 0, Set.of(), Set.of());

  /** A process that is silent for this many election timeouts is considered hung. */
  private static final long SILENT_TIMEOUTS = 4;

  private static final long MICROS_PER_MS = 1_000;

  /** The shortest time between updates, because a busy node reports hundreds of times a second. */
  private static final long NOTED_EVERY_MICROS = 100 * MICROS_PER_MS;

  Reachability {
    spokeMicros = ImmutableMap.copyOf(spokeMicros);
    awaited = ImmutableSet.copyOf(awaited);
    unreachable = ImmutableSet.copyOf(unreachable);
  }

  /** Whether the reachability of every member is known. */
  boolean isComplete() {
    return leader != null && unreachable.containsAll(awaited);
  }

  /** Whether the node had stopped reporting at the last update. */
  boolean isSilent(NodeId node, int electionTimeoutMs) {
    return isSilent(spokeMicros.get(node), judgedMicros, electionTimeoutMs);
  }

  private static boolean isSilent(@Nullable Long spokeMicros, long at, int electionTimeoutMs) {
    return spokeMicros != null
        && at - spokeMicros > SILENT_TIMEOUTS * electionTimeoutMs * MICROS_PER_MS;
  }

  /** Records that a node sent a report over the management network. */
  Reachability withReportFrom(NodeId node, long at) {
    Long before = spokeMicros.get(node);
    if (before != null && at - before < NOTED_EVERY_MICROS) {
      return this;
    }
    Map<NodeId, Long> next = new HashMap<>(spokeMicros);
    next.put(node, at);
    return new Reachability(next, leader, judgedMicros, awaited, unreachable);
  }

  /**
   * Forgets a node whose process started or ended, because earlier information no longer applies.
   */
  Reachability without(NodeId node) {
    Map<NodeId, Long> spoke = new HashMap<>(spokeMicros);
    spoke.remove(node);
    return new Reachability(
        spoke, leader, judgedMicros, minus(awaited, node), minus(unreachable, node));
  }

  /**
   * The state after nodes reported how long they have not heard from each other.
   *
   * @param running nodes whose processes run
   * @param elected the leader of the highest term, or null when it is known to be lost
   */
  Reachability next(
      List<LinkSuspicion> links,
      Set<NodeId> running,
      int quorum,
      @Nullable NodeId elected,
      int electionTimeoutMs,
      long at) {
    Map<NodeId, Long> spoke = new HashMap<>(spokeMicros);
    links.forEach(link -> spoke.put(link.by(), at));
    Set<NodeId> lost = new HashSet<>();
    for (NodeId node : running) {
      if (isSilent(spoke.get(node), at, electionTimeoutMs)) {
        lost.add(node);
      }
    }
    Set<NodeId> unheard = new HashSet<>();
    boolean suspected = false;
    for (LinkSuspicion link : links) {
      boolean silent =
          link.phi() >= DetectionState.SUSPECTED_PHI && link.silentMs() >= electionTimeoutMs;
      if (silent && link.by().equals(elected) && running.contains(link.of())) {
        unheard.add(link.of());
      }
      suspected |= silent && link.of().equals(elected);
    }
    if (elected == null
        || !running.contains(elected)
        || lost.contains(elected)
        || running.size() - unheard.size() < quorum) {
      unreachable.stream().filter(running::contains).forEach(lost::add);
      if (elected != null && suspected) {
        lost.add(elected);
      }
      return new Reachability(spoke, null, at, Set.of(), lost);
    }
    Set<NodeId> waiting = pendingMembers(links, running, elected, at);
    lost.addAll(unheard);
    unreachable.stream().filter(waiting::contains).forEach(lost::add);
    lost.remove(elected);
    return new Reachability(spoke, elected, at, waiting, lost);
  }

  /**
   * The members that the leader has not heard from since its election. Silence before the election
   * does not count.
   */
  private Set<NodeId> pendingMembers(
      List<LinkSuspicion> links, Set<NodeId> running, NodeId elected, long at) {
    Set<NodeId> waiting = new HashSet<>(running);
    waiting.remove(elected);
    if (elected.equals(leader)) {
      waiting.retainAll(awaited);
      for (LinkSuspicion link : links) {
        if (link.by().equals(elected) && link.silentMs() * MICROS_PER_MS < at - judgedMicros) {
          waiting.remove(link.of());
        }
      }
    }
    return waiting;
  }

  private static Set<NodeId> minus(Set<NodeId> nodes, NodeId node) {
    Set<NodeId> next = new HashSet<>(nodes);
    next.remove(node);
    return next;
  }
}
