package io.lifeboat.console.application.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.SafetyMsg;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import org.junit.jupiter.api.Test;

class ReplayReducerTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N3 = NodeId.of(3);

  @Test
  void reportsViolationAtTheMeasurementThatShowsIt() {
    Facts facts = Facts.healthy(3).digest(1, 9, "aa").heard(2, 1, 1).digest(2, 9, "bb");
    long violating = facts.records().getLast().sequence();
    ConsoleState last = fold(facts.heard(2, 1, 1).heard(3, 1, 1));
    assertThat(last.record().events())
        .filteredOn(event -> event.title().key() == SafetyMsg.BROKEN)
        .extracting(ClusterEvent::sequence)
        .containsExactly(violating);
  }

  @Test
  void measurementsRaiseAlarmsEndTransfersAndAddNodes() {
    Facts facts = Facts.healthy(3).levels(3, 1, 1, 10);
    for (int i = 0; i < 30; i++) {
      facts.levels(1, 1, 1, 20L + i).levels(2, 1, 1, 20L + i).heard(2, 1, 1).pause(500);
    }
    for (int i = 0; i < 6; i++) {
      facts.add(new Fact.MessageSent(N1, N3, MessageKind.INSTALL, 1)).heard(2, 1, 1).pause(500);
    }
    facts.levels(3, 1, 1, 49).heard(2, 1, 1).levels(4, 1, 1, 3).heard(2, 1, 1).levels(2, 2, 0, 49);
    ConsoleState last = fold(facts.heard(3, 1, 1));
    assertThat(last.alarms().history())
        .anyMatch(transition -> transition.alarm().kind() == AlarmKind.REPLICA_LAGGING);
    assertThat(last.logs().transfers()).isEmpty();
    assertThat(last.nodes()).hasSize(4);
  }

  @Test
  void measuredTermClearsStaleLeaderAlarm() {
    Facts facts = Facts.healthy(3).ready(2, 2).pause(5_000).heard(3, 2, 2).levels(1, 2, 2, 9);
    ConsoleState last = fold(facts.pause(60_000).heard(3, 2, 2));
    assertThat(last.alarms().history())
        .filteredOn(transition -> transition.alarm().kind() == AlarmKind.STALE_LEADER)
        .extracting(AlarmTransition::reason)
        .containsExactly(AlarmTransition.Reason.RAISED, AlarmTransition.Reason.CLEARED);
  }

  @Test
  @SuppressWarnings("NullAway") // No file can hold this fact. It stands for an error in a reducer.
  void failingFactLeavesGapAndKeepsEarlierState() {
    Facts facts = Facts.healthy(3).levels(2, 1, 1, 77).add(new Fact.LeaderHeard(null, N1, 1, 5));
    ConsoleState last = fold(facts.heard(3, 1, 1).heard(2, 1, 1));
    assertThat(last.nodes().get(1).commitIndex()).isEqualTo(77);
    assertThat(last.timeline().marks())
        .anyMatch(mark -> mark.kind() == TimelineMark.Kind.FACTS_MISSING);
  }

  private static ConsoleState fold(Facts facts) {
    ConsoleReducer reducer = ConsoleReducer.initial();
    for (FactRecord record : facts.records()) {
      reducer = ReplayReducer.next(reducer, new HistoryLine.OfFact(record));
    }
    return reducer.state();
  }
}
