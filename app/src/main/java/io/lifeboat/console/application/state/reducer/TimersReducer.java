package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ElectionsState.SplitVote;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.TimersState;
import io.lifeboat.console.application.state.TimersState.Outcome;
import io.lifeboat.console.application.state.TimersState.Timer;
import io.lifeboat.console.application.state.VoteRound;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Updates the election timers, and explains by them why a leader won. */
record TimersReducer(StateBuilder builder) {
  void onTimer(Fact.ElectionTimer f) {
    TimersState was = builder.elections.timers();
    Timer timer = new Timer(f.node(), f.timeoutMs(), builder.at + f.leftMs() * 1_000, f.ranOut());
    List<Timer> race = new ArrayList<>(was.race());
    // The first election of a run is no change of leader.
    boolean counts = f.ranOut() && was.wonTerm() > 0;
    if (counts && race.stream().noneMatch(each -> each.node().equals(f.node()))) {
      race.add(timer);
    }
    TimersState next = was.with(was.byNode().with(f.node(), timer), List.copyOf(race));
    builder.elections = builder.elections.with(f.timeoutMs() > 0 ? next : next.without(f.node()));
  }

  /** A timer that ran out while a majority still followed a leader decides nothing. */
  void onLeaderHeard(Fact.LeaderHeard f) {
    TimersState was = builder.elections.timers();
    // With processes, a follower can report the winner before the winner reports its election.
    boolean isWinner =
        f.term() > was.wonTerm() && was.race().stream().anyMatch(t -> t.node().equals(f.leader()));
    if (!was.race().isEmpty() && !isWinner) {
      List<Timer> race = was.race().stream().filter(timer -> !isOutlived(timer)).toList();
      builder.elections = builder.elections.with(was.with(was.byNode(), race));
    }
  }

  private boolean isOutlived(Timer timer) {
    var heard = builder.elections.heard().values().stream();
    long followers = heard.filter(each -> each.heardAtMicros() > timer.dueMicros()).count();
    return followers + 1 >= builder.cluster.topology().quorum();
  }

  /** Explains it at once, because afterwards logs catch up. */
  void onLeaderElected(NodeId leader, long term) {
    TimersState was = builder.elections.timers();
    List<Timer> race = was.race().isEmpty() ? raceJustDecided(was.outcome()) : was.race();
    Timer own = race.stream().filter(t -> t.node().equals(leader)).findAny().orElse(null);
    Timer last = was.byNode().get(leader);
    if (own == null && was.wonTerm() > 0 && last != null && hasJustRunOut(last)) {
      // On a busy machine, a node can depose a leader that the others still heard.
      own = last;
      race = Stream.concat(race.stream(), Stream.of(last)).toList();
    }
    Outcome why =
        own == null
            ? null
            : new Outcome(explain(race.getFirst(), own, was.race().isEmpty()), builder.at, race);
    builder.elections =
        builder.elections.with(
            new TimersState(was.areReported(), was.byNode(), List.of(), why, term));
  }

  private boolean hasJustRunOut(Timer timer) {
    return timer.ranOut()
        && builder.at - timer.dueMicros() < 1_000L * builder.run.electionTimeoutMs();
  }

  /** A rival that asked at the same time can overtake the winner without another timeout. */
  private List<Timer> raceJustDecided(@Nullable Outcome last) {
    return last != null && builder.at - last.atMicros() < 1_000L * builder.run.electionTimeoutMs()
        ? last.race()
        : List.of();
  }

  private Text explain(Timer first, Timer winner, boolean hasOvertaken) {
    if (first.isLongPast(builder.at, builder.run.electionTimeoutMs())) {
      return Text.of(FactsMsg.RACE_LONG, (builder.at - first.dueMicros()) / 1e6, winner.node());
    }
    List<VoteRound> lost =
        builder.elections.rounds().stream()
            .filter(round -> round.candidate().equals(first.node()))
            .filter(round -> round.sinceMicros() >= first.dueMicros())
            .filter(round -> !round.won() && !round.hasMajority())
            .toList();
    if (first.equals(winner) && lost.isEmpty()) {
      int least = builder.run.electionTimeoutMs();
      return Text.of(FactsMsg.RACE_WON, first.node(), first.timeoutMs(), least, 2 * least);
    }
    long lagMs = Math.max(0, winner.dueMicros() - first.dueMicros()) / 1_000;
    boolean isClose =
        !first.equals(winner) && (hasOvertaken || lagMs < builder.run.heartbeatMs() / 2);
    FactsMsg result = first.equals(winner) ? FactsMsg.RACE_WON_LATER : FactsMsg.RACE_LOST;
    Text setback = Text.of(setback(first.node(), lost, isClose));
    return Text.of(result, first.node(), first.timeoutMs(), setback, winner.node(), lagMs);
  }

  private FactsMsg setback(NodeId node, List<VoteRound> lost, boolean isClose) {
    Topology topology = builder.cluster.topology();
    SplitVote split = builder.elections.splitVote();
    var refusers = lost.stream().flatMap(round -> round.refused().stream());
    if (!builder.nodes.find(node).map(ObservedNode::canParticipate).orElse(false)) {
      return FactsMsg.RACE_FAILED;
    } else if (topology.isPartlyCut(node) && !topology.canReachQuorum(node)) {
      return FactsMsg.RACE_CUT_OFF;
    } else if (builder.run.algorithm() == Algorithm.RAFT
        && refusers.anyMatch(voter -> lastLogIndex(voter) > lastLogIndex(node))) {
      return FactsMsg.RACE_LOG_BEHIND;
    } else if (split != null
        && split.term() > builder.elections.timers().wonTerm()
        && !lost.isEmpty()) {
      return FactsMsg.RACE_SPLIT_VOTE;
    }
    return isClose ? FactsMsg.RACE_RIVAL : FactsMsg.RACE_NO_MAJORITY;
  }

  private long lastLogIndex(NodeId node) {
    return builder.nodes.find(node).map(ObservedNode::lastLogIndex).orElse(0L);
  }
}
