package io.lifeboat.console.application.state;

import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rounds of votes and pre-votes.
 *
 * @param running the current round of each node, in the order of their start
 * @param ended earlier rounds, oldest first, bounded
 * @param splitVote the last term with a split vote, or null
 * @param heard when each node last heard from a leader
 */
public record ElectionsState(
    List<VoteRound> running,
    Chronicle<VoteRound> ended,
    @Nullable SplitVote splitVote,
    Map<NodeId, LeaderContact> heard,
    TimersState timers) {

  /** How many earlier rounds are kept. */
  public static final int ROUNDS = 128;

  public static final ElectionsState NONE =
      new ElectionsState(List.of(), Chronicle.ofCapacity(ROUNDS), null, Map.of(), TimersState.NONE);

  public ElectionsState {
    running = List.copyOf(running);
    heard = NodeMap.copyOf(heard);
  }

  /** A term with two or more candidates, none of which can still win (§5.2). */
  public record SplitVote(long term, Set<NodeId> candidates) {
    public SplitVote {
      candidates = ImmutableSet.copyOf(candidates);
    }
  }

  public ElectionsState withRounds(List<VoteRound> nextRunning, Chronicle<VoteRound> nextEnded) {
    return new ElectionsState(nextRunning, nextEnded, splitVote, heard, timers);
  }

  public ElectionsState withSplitVote(@Nullable SplitVote next) {
    return new ElectionsState(running, ended, next, heard, timers);
  }

  public ElectionsState withHeard(Map<NodeId, LeaderContact> next) {
    return new ElectionsState(running, ended, splitVote, next, timers);
  }

  public ElectionsState with(TimersState next) {
    return new ElectionsState(running, ended, splitVote, heard, next);
  }

  /** All rounds: the ended ones, oldest first, and then the running ones. */
  public List<VoteRound> rounds() {
    return Stream.concat(ended.stream(), running.stream()).toList();
  }

  /** The last finished round of this node, or null. */
  public @Nullable VoteRound lastRoundOf(NodeId node) {
    for (int i = ended.size() - 1; i >= 0; i--) {
      if (ended.get(i).candidate().equals(node)) {
        return ended.get(i);
      }
    }
    return null;
  }

  /** The current round of this node, or null. */
  public @Nullable VoteRound roundOf(NodeId node) {
    return running.stream().filter(each -> each.candidate().equals(node)).findAny().orElse(null);
  }
}
