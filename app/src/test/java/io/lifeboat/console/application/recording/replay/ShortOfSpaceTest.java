package io.lifeboat.console.application.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.history.HistoryWriter;
import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.OperationEnding;
import io.lifeboat.console.application.FakeCluster;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.recording.linearizability.CheckedHistory;
import io.lifeboat.console.application.recording.linearizability.HistoryFile;
import io.lifeboat.console.application.recording.linearizability.HistoryOptions;
import io.lifeboat.console.application.recording.report.HtmlReport;
import io.lifeboat.console.application.recording.report.RunReader;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.RecordingMsg;
import io.lifeboat.console.application.text.ReplayMsg;
import io.lifeboat.console.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run that exceeds the limit of its recording, with a fault at its end. */
class ShortOfSpaceTest {
  private static final long SMALL = 100_000;
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final List<MessageKey> ANNOUNCEMENTS =
      List.of(FactsMsg.RECORDING_WITHOUT_OPERATIONS, FactsMsg.RECORDING_WITHOUT_LEVELS);

  @TempDir Path folder;

  @Test
  void liveEventLogReportsOmittedFacts() throws IOException {
    try (ConsoleStore store = ConsoleStore.of(new FakeCluster());
        HistoryWriter writer =
            HistoryWriter.open(folder.resolve("a.lifeboat"), SMALL, UnaryOperator.identity())) {
      writer.onShortage(store::show);
      run().records().forEach(writer::onFact);

      await()
          .atMost(LIMIT)
          .untilAsserted(() -> assertThat(keys(store.latest().events())).isEqualTo(ANNOUNCEMENTS));
    }
  }

  @Test
  void replayKeepsLastFaultAndReportsOmissions() throws IOException {
    try (RecordingIndex index = RecordingIndex.open(record(SMALL), false)) {
      await().atMost(LIMIT).until(() -> index.progress().complete());

      assertThat(index.landmarks()).extracting(Landmark::kind).contains(Landmark.Kind.FAULT);
      assertThat(index.progress().describeEnd().key()).isEqualTo(ReplayMsg.STATUS_SHORT_OF_SPACE);
      assertThat(keys(index.snapshot().reducer().state().events()))
          .containsSubsequence(ANNOUNCEMENTS);
    }
  }

  @Test
  void listAndReportMarkRecordingIncomplete() throws IOException {
    Path file = record(SMALL);

    assertThat(new Recordings(folder).summary(file).state().key())
        .isEqualTo(RecordingMsg.STATE_SHORT_OF_SPACE);
    assertThat(CommandRun.of("recordings", "--folder", folder.toString()).output())
        .contains("incomplete (ran out of space)");
    assertThat(HtmlReport.of(RunReader.read(file), Messages.strict(Language.ENGLISH)))
        .contains(
            "incomplete (ran out of space)",
            "client operations are omitted",
            "one fault was injected");
  }

  @Test
  void linearizabilityIsUnknownWhenOperationsAreOmitted() throws Exception {
    assertThat(verdict(record(SMALL))).isEqualTo(Verdict.NOT_KNOWN);
    assertThat(verdict(record(HistoryWriter.DEFAULT_MAX_BYTES))).isEqualTo(Verdict.HOLDS);
  }

  private static Verdict verdict(Path file) throws Exception {
    return CheckedHistory.of("a", HistoryFile.read(file, new HistoryOptions(null, false)))
        .result()
        .verdict();
  }

  private static List<MessageKey> keys(List<ClusterEvent> events) {
    return events.stream().map(event -> event.title().key()).toList();
  }

  private Path record(long maxBytes) throws IOException {
    Path file = folder.resolve("a.lifeboat");
    try (HistoryWriter writer = HistoryWriter.open(file, maxBytes, UnaryOperator.identity())) {
      run().records().forEach(writer::onFact);
    }
    return file;
  }

  private static Facts run() {
    Facts facts = Facts.healthy(3);
    for (long i = 1; i <= 500; i++) {
      ClientOperation write =
          new ClientOperation(
              "c",
              "k",
              ClientAction.WRITE,
              "v" + i,
              null,
              null,
              OperationEnding.OK,
              10 * i,
              10 * i + 1,
              null,
              null);
      facts.add(new Fact.OperationHistory(i, List.of(write), 10 * i + 2, 0));
      facts.levels(1, 1, 1, 20 + i);
    }
    return facts.fault("f1", FaultKind.KILL, 1, FaultPhase.INJECTING, null).killed(1);
  }
}
