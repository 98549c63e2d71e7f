package io.lifeboat.console.application.state.reducer;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.DamageRun;
import io.lifeboat.console.application.state.DegradationRun;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.alarm.Situation;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LastSituationTest {
  static Stream<Facts> runs() {
    return Stream.of(
        DamageRun.facts(),
        DegradationRun.facts(),
        Facts.healthy(5)
            .isolated(1, 5)
            .add(new Fact.ServiceUnavailable(3))
            .ready(2, 2)
            .add(new Fact.ServiceAvailable(400))
            .killed(3)
            .add(new Fact.NodeFrozen(NodeId.of(4)))
            .add(new Fact.NodeStarting(NodeId.of(3)))
            .elected(5, 2)
            .add(new Fact.ClusterStopped()));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void cachedSituationIsNeverStale(Facts run) {
    ConsoleReducer fold = ConsoleReducer.blank();
    LastSituation last = LastSituation.of(fold.state(), null);
    for (FactRecord record : run.records()) {
      fold = fold.next(record);
      last = LastSituation.of(fold.state(), last);
      assertThat(last.situation()).as("%s", record).isEqualTo(AlarmFolding.situation(fold.state()));
    }
  }

  @Test
  void reusesCachedSituationOnNewTerm() {
    Facts facts = Facts.healthy(3);
    LastSituation first = LastSituation.of(facts.state(), null);
    Situation next = LastSituation.of(facts.levels(2, 2, 0, 30).state(), first).situation();
    assertThat(next).isSameAs(first.situation());
  }
}
