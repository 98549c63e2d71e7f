package io.lifeboat.console.ui.pages.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import java.util.Optional;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/** How far an election timer of 500 to 1,000 ms may have come. */
class TimerEstimateTest {
  private static final Offset<Double> NEAR = Offset.offset(0.02);

  /** After so many milliseconds in which nothing was told. */
  private static Optional<Double> after(Facts facts, int node, long ms) {
    ConsoleState state = facts.state();
    return TimerEstimate.timeouts(
        state.node(NodeId.of(node)).orElseThrow(), state.at(state.nowMicros() + ms * 1_000));
  }

  private static double timeouts(Facts facts, int node, long ms) {
    return after(facts, node, ms).orElseThrow();
  }

  private static TimerArc arc(Facts facts, long ms) {
    ConsoleState state = facts.state();
    return TimerArc.of(state.nodes().get(1), state.at(state.nowMicros() + ms * 1_000))
        .orElseThrow();
  }

  @Test
  void countsFromLastLeaderMessage() {
    Facts facts = Facts.healthy(3).heard(2, 1, 1);

    assertThat(timeouts(facts, 2, 100)).isEqualTo(0.2, NEAR);
    assertThat(arc(facts, 400).isDue()).isFalse();
    assertThat(arc(facts, 600).isDue()).isTrue();
    assertThat(arc(facts, 500).degrees() / 360.0).isEqualTo(0.5, NEAR);
  }

  @Test
  void noEstimateForLeaderDeadOrUncontactedNode() {
    Facts facts = Facts.healthy(3).heard(1, 1, 1).heard(2, 1, 1).killed(2);

    assertThat(after(facts, 1, 100)).isEmpty();
    assertThat(after(facts, 2, 100)).isEmpty();
    assertThat(after(facts, 3, 100)).isEmpty();
  }

  @Test
  void capsAtTwoTimeoutsAndDropsStaleEstimate() {
    Facts facts = Facts.healthy(3).heard(2, 1, 1);

    assertThat(timeouts(facts, 2, 1_300)).isEqualTo(2);
    assertThat(after(facts, 2, 60_000)).isEmpty();
  }

  @Test
  void noEstimateWhileNodeRequestsVotes() {
    Facts facts = Facts.healthy(3).heard(2, 1, 1).pause(700);
    facts.asks(2, 1, MessageKind.POLL, 1).asks(2, 3, MessageKind.POLL, 1);

    assertThat(after(facts, 2, 100)).isEmpty();
    facts.silent(2, 1, MessageKind.POLL, 1).answers(2, 3, MessageKind.POLL, 1, false);
    assertThat(timeouts(facts, 2, 200)).isEqualTo(0.4, NEAR);
  }

  @Test
  void grantingVoteResetsTimerButPreVoteDoesNot() {
    Facts voted = Facts.healthy(3).heard(3, 1, 1).pause(700);
    voted.asks(2, 3, MessageKind.VOTE, 2).answers(2, 3, MessageKind.VOTE, 2, true);
    Facts preVoted = Facts.healthy(3).heard(3, 1, 1).pause(700);
    preVoted.asks(2, 3, MessageKind.POLL, 1).answers(2, 3, MessageKind.POLL, 1, true);

    assertThat(timeouts(voted, 3, 100)).isEqualTo(0.2, NEAR);
    assertThat(timeouts(preVoted, 3, 100)).isEqualTo(1.6, NEAR);
  }

  @Test
  void noEstimateWithoutElectionTimeout() {
    Facts facts = new Facts().add(new Fact.NodeStarting(NodeId.of(2)));
    facts.add(new Fact.RoleChanged(NodeId.of(2), Role.FOLLOWER, 1));
    facts.add(new Fact.NodeStarted(NodeId.of(2), 1, 0)).heard(2, 1, 1);

    assertThat(facts.state().electionTimeoutMs()).isZero();
    assertThat(after(facts, 2, 0)).isEmpty();
  }
}
