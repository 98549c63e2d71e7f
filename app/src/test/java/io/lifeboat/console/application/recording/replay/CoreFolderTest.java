package io.lifeboat.console.application.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.history.HistoryNote;
import io.lifeboat.cluster.history.HistoryTape;
import io.lifeboat.cluster.history.ParsedAhead;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.Released;
import io.lifeboat.console.application.recording.replay.CoreFolder.Folded;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.SafetyMsg;
import io.lifeboat.console.application.state.alarm.AlarmKind;
import io.lifeboat.console.application.state.alarm.AlarmTransition;
import io.lifeboat.console.application.state.reducer.AlarmsAndEvents;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.state.timeline.TimelineMark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two threads fold a recording; the states must be those that one gets line by line. */
class CoreFolderTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N3 = NodeId.of(3);

  @Test
  void matchesSequentialFoldWithGapAndViolation() {
    ConsoleState last = compare(lines()).state();
    assertThat(last.alarms().history()).isNotEmpty();
    assertThat(last.safety().isBroken()).isTrue();
  }

  @Test
  void realDrillMatchesSequentialFoldWithFewerStates(@TempDir Path folder) throws IOException {
    List<HistoryLine> lines = new ArrayList<>();
    Path file = Released.unpack(folder).resolve("drill-not-what-he-wrote.lifeboat");
    try (HistoryTape tape = HistoryTape.open(file)) {
      ParsedAhead.read(tape, (line, _) -> lines.add(line));
    }
    compare(lines);
    assertThat(new CoreFolder().fold(lines))
        .filteredOn(Folded.Measurement.class::isInstance)
        .hasSizeGreaterThan(lines.size() / 2);
  }

  @Test
  void reportsViolationAtTriggeringMeasurement() {
    Facts facts = Facts.healthy(3).digest(1, 9, "aa").heard(2, 1, 1).digest(2, 9, "bb");
    long violating = facts.records().getLast().sequence();
    ConsoleState last = compare(linesOf(facts.heard(2, 1, 1).heard(3, 1, 1))).state();
    assertThat(last.record().occurrences())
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
    ConsoleState last = compare(linesOf(facts.heard(3, 1, 1))).state();
    assertThat(last.alarms().history())
        .anyMatch(transition -> transition.alarm().kind() == AlarmKind.REPLICA_LAGGING);
    assertThat(last.logs().transfers()).isEmpty();
    assertThat(last.nodes()).hasSize(4);
  }

  @Test
  void measuredTermClearsStaleLeaderAlarm() {
    Facts facts = Facts.healthy(3).ready(2, 2).pause(5_000).heard(3, 2, 2).levels(1, 2, 2, 9);
    ConsoleState last = compare(linesOf(facts.pause(60_000).heard(3, 2, 2))).state();
    assertThat(last.alarms().history())
        .filteredOn(transition -> transition.alarm().kind() == AlarmKind.STALE_LEADER)
        .extracting(AlarmTransition::reason)
        .containsExactly(AlarmTransition.Reason.RAISED, AlarmTransition.Reason.CLEARED);
  }

  @Test
  @SuppressWarnings("NullAway") // No file can hold this fact. It stands for an error in a reducer.
  void failingFactLeavesGapAndKeepsEarlierMeasurements() {
    Facts facts = Facts.healthy(3).levels(2, 1, 1, 77).add(new Fact.LeaderHeard(null, N1, 1, 5));
    ConsoleState last = compare(linesOf(facts.heard(3, 1, 1).heard(2, 1, 1))).state();
    assertThat(last.nodes().get(1).commitIndex()).isEqualTo(77);
    assertThat(last.timeline().marks())
        .anyMatch(mark -> mark.kind() == TimelineMark.Kind.FACTS_MISSING);
  }

  /** Compares every state that is built. Returns the last one. */
  private static ConsoleReducer compare(List<HistoryLine> lines) {
    ConsoleReducer once = ConsoleReducer.blank();
    AlarmsAndEvents second = new AlarmsAndEvents(ConsoleReducer.blank());
    List<Folded> all = new CoreFolder().fold(lines);
    for (int i = 0; i < lines.size(); i++) {
      once = ReplayReducer.next(once, lines.get(i));
      ReplayReducer.add(second, all.get(i));
      boolean needsState = i == lines.size() - 1 || (i + 1) % CoreFolder.STATE_DISTANCE == 0;
      if (needsState || !(all.get(i) instanceof Folded.Measurement)) {
        ConsoleReducer twice = second.result();
        assertThat(seen(twice.state())).as("line %d", i).isEqualTo(seen(once.state()));
        assertThat(twice.nextDueMicros()).as("line %d", i).isEqualTo(once.nextDueMicros());
      }
    }
    return once;
  }

  private static List<HistoryLine> linesOf(Facts facts) {
    return facts.records().stream().<HistoryLine>map(HistoryLine.OfFact::new).toList();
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
        state.lastSequence(),
        state.run(),
        state.links(),
        state.client(),
        state.detection(),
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
