package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.LeaderContact;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An estimate of how far a follower's election timer has run. The engine waits a random time
 * between one and two election timeouts and does not report it, so every display labels this as an
 * estimate. The wait starts when the node hears from a leader, grants a vote, or gives up asking
 * for votes itself (Raft §5.2).
 *
 * @param timeouts how many election timeouts ago the wait started, at most 2
 */
public record TimerEstimate(double timeouts) {
  /** After this many timeouts the node must have stood for election. */
  public static final double LONGEST = 2;

  /**
   * A node may ask for votes for one timeout before it waits again. Beyond this many timeouts, no
   * estimate is possible.
   */
  private static final double FORGOTTEN = 3.5;

  private static final double MICROS_PER_MS = 1_000;

  /**
   * The estimate for this node. Empty if the node leads, is down or is asking for votes, or if the
   * timer should have fired long ago.
   */
  public static Optional<TimerEstimate> of(
      ObservedNode node, ElectionsState elections, int electionTimeoutMs, long nowMicros) {
    OptionalLong began = waitStartMicros(elections, node.node());
    if (began.isEmpty()
        || electionTimeoutMs <= 0
        || !node.canParticipate()
        || node.role() != Role.FOLLOWER) {
      return Optional.empty();
    }
    double since = Math.max(0, nowMicros - began.getAsLong());
    double timeouts = since / MICROS_PER_MS / electionTimeoutMs;
    VoteRound own = elections.roundOf(node.node());
    boolean asks = own != null && !own.pendingNodes().isEmpty() && timeouts < 1;
    return asks || timeouts > FORGOTTEN
        ? Optional.empty()
        : Optional.of(new TimerEstimate(Math.min(LONGEST, timeouts)));
  }

  /** The last moment at which this node's wait started, on the fact clock. */
  private static OptionalLong waitStartMicros(ElectionsState elections, NodeId node) {
    List<Long> moments = new ArrayList<>();
    LeaderContact heard = elections.heard().get(node);
    if (heard != null) {
      moments.add(heard.heardAtMicros());
    }
    for (VoteRound round : elections.rounds()) {
      boolean voted = !VoteTally.isPreVote(round) && round.granted().contains(node);
      if (voted || round.candidate().equals(node)) {
        moments.add(round.sinceMicros());
      }
    }
    return moments.stream().mapToLong(Long::longValue).max();
  }

  /** Whether it may stand for election at any moment. */
  public boolean mayFire() {
    return timeouts >= 1;
  }

  /** The fraction of the whole circle, 0 to 1. */
  public double fraction() {
    return timeouts / LONGEST;
  }
}
