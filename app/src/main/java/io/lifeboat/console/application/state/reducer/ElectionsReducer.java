package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import io.lifeboat.console.application.state.ElectionsView;
import io.lifeboat.console.application.state.ElectionsView.SplitVote;
import io.lifeboat.console.application.state.LeaderContactView;
import io.lifeboat.console.application.state.VoteRoundView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Updates the state of elections. */
final class ElectionsReducer {
  private ElectionsReducer() {}

  /** Records a request for a vote or pre-vote. Other messages change nothing. */
  static ElectionsView onVoteRequested(
      ElectionsView before, Fact.MessageSent f, int voters, long at) {
    if (f.message() != MessageKind.POLL && f.message() != MessageKind.VOTE) {
      return before;
    }
    VoteRoundView round = before.roundOf(f.from());
    if (round != null && round.continuesWith(f.message(), f.term(), f.to())) {
      return updateRound(before, round, r -> r.withRequest(f.to()));
    }
    ElectionsView ended = endRound(before, f.from(), false, at);
    List<VoteRoundView> running = new ArrayList<>(ended.running());
    running.add(VoteRoundView.start(f.from(), f.message(), f.term(), voters, f.to(), at));
    return new ElectionsView(running, ended.ended(), ended.splitVote(), ended.heard());
  }

  static ElectionsView onResponse(ElectionsView before, Fact.MessageAnswered f) {
    VoteRoundView round = before.roundOf(f.from());
    return round != null && round.hasRequested(f.message(), f.term(), f.to())
        ? updateRound(
            before, round, r -> r.withResponse(f.message(), f.term(), f.to(), f.granted()))
        : onLateResponse(before, f);
  }

  /** Records a response that arrived after its round had ended. */
  private static ElectionsView onLateResponse(ElectionsView before, Fact.MessageAnswered f) {
    Chronicle<VoteRoundView> ended = before.ended();
    for (int i = ended.size() - 1; i >= 0; i--) {
      VoteRoundView round = ended.get(i);
      if (round.candidate().equals(f.from()) && round.hasRequested(f.message(), f.term(), f.to())) {
        VoteRoundView next = round.withLateResponse(f.to(), f.granted());
        return new ElectionsView(
            before.running(), ended.with(i, next), before.splitVote(), before.heard());
      }
    }
    return before;
  }

  static ElectionsView onNoResponse(ElectionsView before, Fact.MessageUnanswered f) {
    return updateRound(
        before, before.roundOf(f.from()), r -> r.withUnanswered(f.message(), f.term(), f.to()));
  }

  /** Ends the current round of this node, if there is one. */
  static ElectionsView endRound(ElectionsView before, NodeId node, boolean won, long at) {
    VoteRoundView round = before.roundOf(node);
    if (round == null) {
      return before;
    }
    List<VoteRoundView> running = new ArrayList<>(before.running());
    running.removeIf(each -> each.candidate().equals(node));
    return new ElectionsView(
        running,
        before.ended().plus(round.withResult(at, won)),
        before.splitVote(),
        before.heard());
  }

  private static ElectionsView updateRound(
      ElectionsView before, @Nullable VoteRoundView round, UnaryOperator<VoteRoundView> change) {
    if (round == null) {
      return before;
    }
    List<VoteRoundView> running = new ArrayList<>(before.running());
    running.replaceAll(
        each -> each.candidate().equals(round.candidate()) ? change.apply(each) : each);
    return new ElectionsView(running, before.ended(), before.splitVote(), before.heard());
  }

  static ElectionsView onHeartbeat(ElectionsView before, Fact.LeaderHeard f) {
    Map<NodeId, LeaderContactView> heard =
        NodeMap.copyOf(before.heard())
            .with(f.node(), new LeaderContactView(f.leader(), f.heardAtMicros()));
    return new ElectionsView(before.running(), before.ended(), before.splitVote(), heard);
  }

  /** Earlier heartbeats do not count after a start or stop. */
  static ElectionsView clearHeartbeat(ElectionsView before, NodeId node) {
    if (!before.heard().containsKey(node)) {
      return before;
    }
    Map<NodeId, LeaderContactView> heard = NodeMap.copyOf(before.heard()).without(node);
    return new ElectionsView(before.running(), before.ended(), before.splitVote(), heard);
  }

  /** Records that this term has a leader, so its vote was not split. */
  static ElectionsView onLeaderElected(ElectionsView before, long term) {
    SplitVote split = before.splitVote();
    return split != null && split.term() == term
        ? new ElectionsView(before.running(), before.ended(), null, before.heard())
        : before;
  }

  /** Checks whether a term after the last one with a leader has a split vote. */
  static ElectionsView detectSplitVote(ElectionsView before, long electedTerm) {
    SplitVote known = before.splitVote();
    long after = Math.max(electedTerm, known == null ? 0 : known.term());
    List<VoteRoundView> votes = votesAfter(before, after);
    if (votes.size() < 2) {
      return before;
    }
    SplitVote split = null;
    for (VoteRoundView vote : votes) {
      if (split == null || vote.term() > split.term()) {
        NodeMap<VoteRoundView> rounds = roundsOf(votes, vote.term());
        if (rounds.size() > 1 && rounds.values().stream().noneMatch(VoteRoundView::canWin)) {
          split = new SplitVote(vote.term(), rounds.keySet());
        }
      }
    }
    return split == null
        ? before
        : new ElectionsView(before.running(), before.ended(), split, before.heard());
  }

  /** The rounds of votes in later terms, the latest first. */
  private static List<VoteRoundView> votesAfter(ElectionsView elections, long after) {
    Predicate<VoteRoundView> isLater =
        round -> round.term() > after && round.kind() == MessageKind.VOTE;
    List<VoteRoundView> votes = elections.ended().last(ElectionsView.ROUNDS, 0, isLater);
    for (VoteRoundView round : elections.running()) {
      if (isLater.test(round)) {
        votes.addFirst(round);
      }
    }
    return votes;
  }

  /** The latest round for each candidate in a term. */
  private static NodeMap<VoteRoundView> roundsOf(List<VoteRoundView> latestFirst, long term) {
    NodeMap<VoteRoundView> rounds = NodeMap.empty();
    for (VoteRoundView round : latestFirst) {
      if (round.term() == term && !rounds.containsKey(round.candidate())) {
        rounds = rounds.with(round.candidate(), round);
      }
    }
    return rounds;
  }
}
