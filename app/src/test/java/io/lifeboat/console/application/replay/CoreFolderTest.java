package io.lifeboat.console.application.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.reducer.AlarmsAndEvents;
import io.lifeboat.console.application.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two threads fold a recording; the pictures must be those that one gets. */
class CoreFolderTest {
  @Test
  void aPictureThatIsFoldedInTwoStepsIsTheSame() {
    ConsoleReducer once = ConsoleReducer.blank();
    AlarmsAndEvents second = new AlarmsAndEvents(ConsoleReducer.blank());
    List<HistoryLine> lines = lines();
    for (CoreFolder.Folded folded : new CoreFolder().fold(lines)) {
      once = ReplayReducer.next(once, folded.line());
      ReplayReducer.add(second, folded);
      ConsoleReducer twice = second.result();
      assertThat(seen(twice.state())).isEqualTo(seen(once.state()));
      assertThat(twice.nextDueMicros()).isEqualTo(once.nextDueMicros());
    }
    assertThat(once.state().alarms().history()).isNotEmpty();
    assertThat(once.state().safety().isBroken()).isTrue();
  }

  /** With a term that two nodes win, and a gap. */
  private static List<HistoryLine> lines() {
    List<HistoryLine> lines = new ArrayList<>();
    List<FactRecord> facts = RecordedRuns.killed(100);
    facts.forEach(fact -> lines.add(new HistoryLine.OfFact(fact)));
    FactRecord last = facts.getLast();
    lines.add(new HistoryLine.OfNote(new HistoryNote(HistoryNote.Kind.FACTS_MISSING, 3)));
    for (int node = 2; node <= 3; node++) {
      lines.add(
          new HistoryLine.OfFact(
              new FactRecord(
                  last.sequence() + 10 + node,
                  last.atMicros() + node,
                  "n" + node,
                  null,
                  new Fact.LeaderElected(NodeId.of(node), 9))));
    }
    return lines;
  }

  private static List<Object> seen(ConsoleState state) {
    return List.of(
        state.alarms(),
        state.record(),
        state.nodes(),
        state.service(),
        state.safety(),
        state.timeline().marks(),
        state.members(),
        state.elections(),
        state.logs());
  }
}
