package io.lifeboat.console.ui.pages.cluster;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.VoteRound;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the responses between two states. The network counts only requests, so votes and promises
 * come from the rounds of an election, and Paxos acceptances from the growth of each follower's
 * log.
 */
final class Responses {
  /** A larger step is a jump in a replay, not the passing of time. */
  private static final long LONGEST_STEP_MICROS = 1_000_000;

  /** One response to draw. */
  record Response(NodeId from, NodeId to, MessageKind kind) {}

  private Responses() {}

  static List<Response> between(ConsoleState before, ConsoleState after) {
    List<Response> found = new ArrayList<>();
    long step = after.nowMicros() - before.nowMicros();
    if (step < 0 || step > LONGEST_STEP_MICROS) {
      return found;
    }
    NodeId leader = after.service().leader();
    for (ObservedNode node : after.nodes()) {
      addVotes(found, round(before, node.node()), round(after, node.node()));
      if (after.run().algorithm() == Algorithm.PAXOS
          && leader != null
          && !leader.equals(node.node())
          && hasLogGrown(node, before)) {
        found.add(new Response(node.node(), leader, MessageKind.APPEND));
      }
    }
    return found;
  }

  private static boolean hasLogGrown(ObservedNode node, ConsoleState before) {
    return before
        .node(node.node())
        .filter(was -> was.lastLogIndex() < node.lastLogIndex())
        .isPresent();
  }

  private static void addVotes(
      List<Response> found, @Nullable VoteRound was, @Nullable VoteRound round) {
    if (round == null) {
      return;
    }
    for (NodeId voter : round.granted()) {
      boolean known =
          was != null
              && was.term() == round.term()
              && was.kind() == round.kind()
              && was.granted().contains(voter);
      if (!known && !voter.equals(round.candidate())) {
        found.add(new Response(voter, round.candidate(), round.kind()));
      }
    }
  }

  private static @Nullable VoteRound round(ConsoleState state, NodeId node) {
    VoteRound running = state.elections().roundOf(node);
    return running != null ? running : state.elections().lastRoundOf(node);
  }
}
