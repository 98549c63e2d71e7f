package io.lifeboat.console.application.training.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.RecentFactsFixture;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SlowMotionTest {
  private static final long PLAY_MICROS = 10_000_000;
  private static final long FRAME_MICROS = 100_000;

  private final RecentFactsFixture recent = new RecentFactsFixture();

  private SlowMotion motion(Demo.ReplayPoint again, Facts facts) {
    return SlowMotion.of(again, recent.fold(facts).state(), recent.facts(), PLAY_MICROS)
        .orElseThrow();
  }

  @Test
  void eachVoteStaysVisibleEvenAfterLongWait() {
    Facts facts =
        Facts.healthy(5).killed(1).pause(500).asks(2, 3, MessageKind.POLL, 1).pause(2_000);
    for (int voter = 3; voter <= 5; voter++) {
      facts.asks(2, voter, MessageKind.VOTE, 2).answers(2, voter, MessageKind.VOTE, 2, true);
    }
    SlowMotion votes = motion(Demo.ReplayPoint.VOTES, facts.ready(2, 2));

    Map<Long, Long> framesOfEachPicture =
        LongStream.iterate(0, ran -> !votes.isOver(ran), ran -> ran + FRAME_MICROS)
            .boxed()
            .collect(
                Collectors.groupingBy(
                    ran -> votes.stateAt(ran).lastSequence(), Collectors.counting()));

    assertThat(framesOfEachPicture.values().stream().filter(frames -> frames >= 5))
        .hasSizeGreaterThanOrEqualTo(6);
    assertThat(votes.stateAt(2 * PLAY_MICROS).service().leader()).isEqualTo(NodeId.of(2));
  }

  @Test
  void timersRunEvenlyAndLongEnoughToRead() {
    Facts facts = Facts.healthy(5).killed(1).pause(250);
    facts.add(new Fact.ElectionTimer(NodeId.of(2), 550, 300)).pause(300).ranOut(2, 550);
    for (int voter = 3; voter <= 5; voter++) {
      facts.asks(2, voter, MessageKind.VOTE, 2).answers(2, voter, MessageKind.VOTE, 2, true);
    }
    SlowMotion election = motion(Demo.ReplayPoint.ELECTION, facts.ready(2, 2));

    List<Long> leftInEachFrame =
        LongStream.iterate(0, ran -> !election.isOver(ran), ran -> ran + FRAME_MICROS)
            .mapToObj(election::stateAt)
            .flatMap(state ->
                state.elections().timers().byNode().values().stream()
                    .map(timer -> timer.leftMs(state.nowMicros())))
            .filter(left -> left > 0)
            .toList();

    assertThat(leftInEachFrame).doesNotHaveDuplicates();
    assertThat(leftInEachFrame.size() * FRAME_MICROS).isGreaterThan(PLAY_MICROS / 2);
  }

  @Test
  void isolationReplayStopsAtTwoLeaders() {
    Facts facts =
        Facts.healthy(5)
            .isolated(1, 5)
            .add(new Fact.RoleChanged(NodeId.of(2), Role.CANDIDATE, 2))
            .pause(600)
            .ready(2, 2)
            .pause(400);
    facts.add(new Fact.RoleChanged(NodeId.of(1), Role.FOLLOWER, 1)).pause(900).digest(2, 1, "3fa9");

    ConsoleState last = motion(Demo.ReplayPoint.AFTERMATH, facts).stateAt(2 * PLAY_MICROS);

    assertThat(last.nodes().getFirst().staleLeader()).isTrue();
  }
}
