package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import org.junit.jupiter.api.Test;

class RecentFactsTest {
  private final RecentFactsFixture recent = new RecentFactsFixture();

  @Test
  void reconstructsPastStateSeekingForwardAndBackward() {
    Facts facts = Facts.healthy(3).pause(1_200).killed(1).pause(1_200).ready(2, 2).pause(900);
    recent.fold(facts);
    FactRecord middle = facts.records().get(facts.records().size() - 4);
    ReplaySegment segment =
        recent.facts().segmentAround(facts.state().failovers().getLast()).orElseThrow();
    ConsoleReducer again = ConsoleReducer.initial();
    for (FactRecord each : facts.records()) {
      again = again.next(each);
      if (each.atMicros() >= middle.atMicros()) {
        ConsoleState shown = segment.stateAt(each.atMicros());
        assertThat(shown.nodes()).isEqualTo(again.state().nodes());
        assertThat(shown.service()).isEqualTo(again.state().service());
      }
    }
    assertThat(segment.endMicros()).isEqualTo(again.state().nowMicros());
    assertThat(segment.stateAt(middle.atMicros()).nowMicros()).isEqualTo(middle.atMicros());
  }

  @Test
  void keepsLastElectionBeyondRetentionWindow() {
    Facts facts = Facts.healthy(3).killed(1).pause(600).ready(2, 2);
    Failover first = facts.state().failovers().getLast();
    passAnHour(facts);

    ReplaySegment segment = recent.facts().segmentAround(first).orElseThrow();
    assertThat(segment.stateAt(first.startedAtMicros()).service().leader()).isNull();
    assertThat(segment.endMicros() - segment.startMicros()).isLessThan(2 * RecentFacts.KEPT_MICROS);

    passAnHour(facts.killed(2).pause(600).ready(3, 3));
    assertThat(recent.facts().segmentAround(first)).as("only the last one").isEmpty();
    assertThat(recent.facts().canReplay(facts.state().failovers().getLast())).isTrue();
  }

  private void passAnHour(Facts facts) {
    for (int i = 0; i < 3_600; i++) {
      facts.pause(1_000).digest(3, i, "3fa9");
    }
    recent.fold(facts);
  }
}
