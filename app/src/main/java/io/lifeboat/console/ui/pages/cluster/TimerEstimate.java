package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.LeaderContact;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.ui.kit.control.VoteTally;
import java.util.Optional;

/**
 * Estimates a follower's election timer where it is not reported. It starts when the node hears a
 * leader, grants a vote, or gives up asking for votes (Raft §5.2).
 */
final class TimerEstimate {
  /** A node waits up to two timeouts, and may ask for votes for one before it waits again. */
  private static final double FORGOTTEN = 3.5;

  private TimerEstimate() {}

  /** How many election timeouts it has run, at most 2; empty if it does not run or is overdue. */
  static Optional<Double> timeouts(ObservedNode node, ConsoleState state) {
    LeaderContact heard = state.elections().heard().get(node.node());
    long began = heard == null ? -1 : heard.heardAtMicros();
    for (VoteRound round : state.elections().rounds()) {
      boolean voted = !VoteTally.isPreVote(round) && round.granted().contains(node.node());
      if (voted || round.candidate().equals(node.node())) {
        began = Math.max(began, round.sinceMicros());
      }
    }
    if (began < 0
        || state.electionTimeoutMs() <= 0
        || !node.canParticipate()
        || node.role() != Role.FOLLOWER) {
      return Optional.empty();
    }
    double timeouts = Math.max(0, state.nowMicros() - began) / 1_000.0 / state.electionTimeoutMs();
    VoteRound own = state.elections().roundOf(node.node());
    boolean asks = own != null && !own.pendingNodes().isEmpty() && timeouts < 1;
    return asks || timeouts > FORGOTTEN ? Optional.empty() : Optional.of(Math.min(2, timeouts));
  }
}
