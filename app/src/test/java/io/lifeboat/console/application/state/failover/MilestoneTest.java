package io.lifeboat.console.application.state.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class MilestoneTest {
  private static Failover lostAt(int second) {
    return Failover.begun(second, FailoverCause.KILL, NodeId.of(1), second, second * 1_000_000L);
  }

  @Test
  void longestWaitIsThatOfSlowestFailover() {
    List<Failover> failovers =
        List.of(lostAt(1).withFirstClientSuccess(700), lostAt(9).withFirstClientSuccess(600));

    assertThat(Milestone.FIRST_CLIENT.longestMs(failovers)).isEqualTo(700);
  }

  @Test
  void waitGoesOnWhenNewLeadersAreLostBeforeAnyWrite() {
    List<Failover> failovers =
        List.of(
            lostAt(1).withFirstClientSuccess(700),
            lostAt(10),
            lostAt(51),
            lostAt(52).withFirstClientSuccess(20),
            lostAt(99).withFirstClientSuccess(600));

    assertThat(Milestone.FIRST_CLIENT.longestMs(failovers)).isEqualTo(42_020);
  }

  @Test
  void longestWaitIsNotKnownWhileOneHasNotEnded() {
    List<Failover> failovers = List.of(lostAt(1).withFirstClientSuccess(700), lostAt(9));

    assertThat(Milestone.FIRST_CLIENT.longestMs(failovers)).isNull();
    assertThat(Milestone.FIRST_CLIENT.longestMs(List.of())).isNull();
  }
}
