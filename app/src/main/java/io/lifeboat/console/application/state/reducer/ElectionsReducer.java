package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.ElectionsState;
import io.lifeboat.console.application.state.ElectionsState.SplitVote;
import io.lifeboat.console.application.state.LeaderContact;
import io.lifeboat.console.application.state.VoteRound;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Updates the state of elections. */
final class ElectionsReducer {
  private ElectionsReducer() {}

  /** Records a request for a vote or pre-vote. Other messages change nothing. */
  static ElectionsState onVoteRequested(
      ElectionsState before, Fact.MessageSent f, int voters, long at) {
    if (f.message() != MessageKind.POLL && f.message() != MessageKind.VOTE) {
      return before;
    }
    VoteRound round = before.roundOf(f.from());
    if (round != null && round.continuesWith(f.message(), f.term(), f.to())) {
      return updateRound(before, round, r -> r.withRequest(f.to()));
    }
    ElectionsState ended = endRound(before, f.from(), false, at);
    List<VoteRound> running = new ArrayList<>(ended.running());
    running.add(VoteRound.start(f.from(), f.message(), f.term(), voters, f.to(), at));
    return ended.withRounds(running, ended.ended());
  }

  static ElectionsState onResponse(ElectionsState before, Fact.MessageAnswered f) {
    VoteRound round = before.roundOf(f.from());
    return round != null && round.hasRequested(f.message(), f.term(), f.to())
        ? updateRound(
            before, round, r -> r.withResponse(f.message(), f.term(), f.to(), f.granted()))
        : onLateResponse(before, f);
  }

  /** Records a response that arrived after its round had ended. */
  private static ElectionsState onLateResponse(ElectionsState before, Fact.MessageAnswered f) {
    Chronicle<VoteRound> ended = before.ended();
    for (int i = ended.size() - 1; i >= 0; i--) {
      VoteRound round = ended.get(i);
      if (round.candidate().equals(f.from()) && round.hasRequested(f.message(), f.term(), f.to())) {
        VoteRound next = round.withLateResponse(f.to(), f.granted());
        return before.withRounds(before.running(), ended.with(i, next));
      }
    }
    return before;
  }

  static ElectionsState onNoResponse(ElectionsState before, Fact.MessageUnanswered f) {
    return updateRound(
        before, before.roundOf(f.from()), r -> r.withUnanswered(f.message(), f.term(), f.to()));
  }

  /** Ends the current round of this node, if there is one. */
  static ElectionsState endRound(ElectionsState before, NodeId node, boolean won, long at) {
    VoteRound round = before.roundOf(node);
    if (round == null) {
      return before;
    }
    List<VoteRound> running = new ArrayList<>(before.running());
    running.removeIf(each -> each.candidate().equals(node));
    return before.withRounds(running, before.ended().plus(round.withResult(at, won)));
  }

  private static ElectionsState updateRound(
      ElectionsState before, @Nullable VoteRound round, UnaryOperator<VoteRound> change) {
    if (round == null) {
      return before;
    }
    List<VoteRound> running = new ArrayList<>(before.running());
    running.replaceAll(
        each -> each.candidate().equals(round.candidate()) ? change.apply(each) : each);
    return before.withRounds(running, before.ended());
  }

  static ElectionsState onHeartbeat(ElectionsState before, Fact.LeaderHeard f) {
    LeaderContact contact = new LeaderContact(f.leader(), f.heardAtMicros());
    return before.withHeard(NodeMap.copyOf(before.heard()).with(f.node(), contact));
  }

  /** Earlier heartbeats and timers do not count after a start, a stop or a win. */
  static ElectionsState clearHeartbeat(ElectionsState before, NodeId node) {
    return before
        .withHeard(NodeMap.copyOf(before.heard()).without(node))
        .with(before.timers().without(node));
  }

  /** Records that this term has a leader, so its vote was not split. */
  static ElectionsState onLeaderElected(ElectionsState before, long term) {
    SplitVote split = before.splitVote();
    return split != null && split.term() == term ? before.withSplitVote(null) : before;
  }

  /** Checks whether a term after the last one with a leader has a split vote. */
  static ElectionsState detectSplitVote(ElectionsState before, long electedTerm) {
    SplitVote known = before.splitVote();
    long after = Math.max(electedTerm, known == null ? 0 : known.term());
    List<VoteRound> votes = votesAfter(before, after);
    if (votes.size() < 2) {
      return before;
    }
    SplitVote split = null;
    for (VoteRound vote : votes) {
      if (split == null || vote.term() > split.term()) {
        NodeMap<VoteRound> rounds = roundsOf(votes, vote.term());
        if (rounds.size() > 1 && rounds.values().stream().noneMatch(VoteRound::canWin)) {
          split = new SplitVote(vote.term(), rounds.keySet());
        }
      }
    }
    return split == null ? before : before.withSplitVote(split);
  }

  /** The rounds of votes in later terms, the latest first. */
  private static List<VoteRound> votesAfter(ElectionsState elections, long after) {
    Predicate<VoteRound> isLater =
        round -> round.term() > after && round.kind() == MessageKind.VOTE;
    List<VoteRound> votes = elections.ended().last(ElectionsState.ROUNDS, 0, isLater);
    for (VoteRound round : elections.running()) {
      if (isLater.test(round)) {
        votes.addFirst(round);
      }
    }
    return votes;
  }

  /** The latest round for each candidate in a term. */
  private static NodeMap<VoteRound> roundsOf(List<VoteRound> latestFirst, long term) {
    NodeMap<VoteRound> rounds = NodeMap.empty();
    for (VoteRound round : latestFirst) {
      if (round.term() == term && !rounds.containsKey(round.candidate())) {
        rounds = rounds.with(round.candidate(), round);
      }
    }
    return rounds;
  }
}
