package io.lifeboat.console.application.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.collect.Chronicle;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.fact.FailoverTracker;
import io.lifeboat.cluster.history.FactJson;
import io.lifeboat.cluster.history.HistoryLine;
import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.recording.report.HtmlReport;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.recording.report.RunReport;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleReducer;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs with more failovers, faults and events than the console's state keeps. */
@Tag("integration")
class LongRunTest {
  @TempDir Path folder;

  @Test
  void stateStopsGrowing() {
    // After this many failovers, every bounded part of the state is full.
    int saturated = 17_000;
    int allowedGrowth = 13_000;
    List<FactRecord> facts = failovers(2 * saturated);
    List<FactRecord> first = facts.subList(0, facts.size() / 2);
    ConsoleReducer half = fold(ConsoleReducer.initial(), first);
    ConsoleReducer whole = fold(half, facts.subList(first.size(), facts.size()));

    assertThat(whole.state().failovers().getLast().number()).isEqualTo(2 * saturated);
    assertThat(whole.state().safety().hasViolation()).isTrue();
    // Chunks are dropped as a whole, so the size varies by less than one object for a failover.
    assertThat(Reachable.count(whole) - Reachable.count(half)).isLessThan(allowedGrowth);
    assertThat(Reachable.count(List.of(whole, facts)) - Reachable.count(List.of(half, first)))
        .as("a state that keeps its facts")
        .isGreaterThan(saturated);
  }

  @Test
  void reportAndReplayIncludeLastFault() throws IOException {
    int count = 9_000;
    List<FactRecord> facts = failovers(count);
    List<String> lines = new ArrayList<>(List.of("{\"lifeboatHistory\":1}"));
    facts.forEach(fact -> lines.add(FactJson.toLine(fact)));
    Path file = Files.write(folder.resolve("long.lifeboat"), lines);

    RunReport report = RunReader.read(file);
    assertThat(count).isGreaterThan(FailoverTracker.CAPACITY);
    assertThat(report.failovers().stream().map(Failover::number).toList())
        .isEqualTo(IntStream.rangeClosed(1, count).boxed().toList());
    assertThat(report.failovers()).allMatch(one -> one.firstClientSuccessMs() != null);
    assertThat(report.eventLog().leftOut()).isPositive();
    List<ClusterEvent> latest = report.last().events();
    assertThat(
            report
                .eventLog()
                .events()
                .subList(RunReader.MAX_EVENTS - latest.size(), RunReader.MAX_EVENTS))
        .isEqualTo(latest);
    assertThat(report.eventLog().events().getFirst().sequence()).isEqualTo(1);
    assertThat(HtmlReport.of(report, Messages.strict(Language.ENGLISH)))
        .contains("9,000 faults", "events in the middle of the run are omitted");

    try (RecordingIndex index = RecordingIndex.open(file, false)) {
      await().atMost(Duration.ofMinutes(2)).until(() -> index.progress().complete());
      Landmark last =
          index.landmarks().stream()
              .filter(mark -> mark.kind() == Landmark.Kind.FAULT)
              .toList()
              .getLast();
      assertThat(new ReplayCursor(index).goTo(last.atMicros()).state().faults())
          .singleElement()
          .satisfies(fault -> assertThat(fault.id()).isEqualTo("f" + count));
    }
  }

  @Test
  void electionFloodDoesNotCrowdOutFaultLandmarks() {
    Facts facts = Facts.healthy(3);
    for (int term = 2; term < Landmarks.MAX_OF_A_KIND + 10; term++) {
      facts.elected(1, term);
    }
    facts.fault("f1", FaultKind.KILL, 1, FaultPhase.INJECTING, null);
    Landmarks landmarks = new Landmarks();
    for (FactRecord fact : facts.records()) {
      landmarks.onLine(new HistoryLine.OfFact(fact), Chronicle.ofCapacity(1), fact.atMicros());
    }

    assertThat(landmarks.list()).hasSize(Landmarks.MAX_OF_A_KIND + 1);
    assertThat(landmarks.list().getLast().kind()).isEqualTo(Landmark.Kind.FAULT);
  }

  private static ConsoleReducer fold(ConsoleReducer start, List<FactRecord> facts) {
    ConsoleReducer reducer = start;
    for (FactRecord fact : facts) {
      reducer = reducer.next(fact);
    }
    return reducer;
  }

  /** The leader is killed, replaced and started again, this many times. */
  private static List<FactRecord> failovers(int count) {
    Facts facts = Facts.healthy(3);
    for (int i = 1; i <= count; i++) {
      int lost = (i - 1) % 3 + 1;
      int next = i % 3 + 1;
      long term = i + 1L;
      // The next leader starts at this committed index, so each term adds a safety violation too.
      long index = 10L * (term + 1);
      facts
          .requested("c" + i, new KillNode(NodeId.of(lost), 0))
          .fault("f" + i, FaultKind.KILL, lost, FaultPhase.INJECTING, null)
          .killed(lost)
          .completed("c" + i, Outcome.Ok.PLAIN)
          .pause(600)
          .ready(next, term)
          .add(new Fact.FirstWriteAcknowledged(NodeId.of(next), term))
          .add(new Fact.NodeStarting(NodeId.of(lost)))
          .add(new Fact.NodeStarted(NodeId.of(lost), term, index))
          .fault("f" + i, FaultKind.KILL, lost, FaultPhase.COMPLETED, null)
          .add(new Fact.ClientOperations(500, 10, 10, 0, 0, 0, 1, 2_000, 9_000, 20_000));
      for (int node = 1; node <= 3; node++) {
        facts.levels(node, term, next, index).digest(node, index, "d" + i);
      }
      facts.pause(2_000);
    }
    return facts.records();
  }
}
