package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryFileTest {
  private static final InstantSource NOON =
      InstantSource.fixed(Instant.parse("2026-04-01T12:00:00Z"));

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void nameFile() {
    file = directory.resolve("run.jsonl");
  }

  @Test
  void roundTripsFacts() throws IOException {
    write(SampleFacts.all(), HistoryWriter.DEFAULT_MAX_BYTES, 1_000);
    History history = History.read(file);

    assertThat(history.facts()).isEqualTo(SampleFacts.all());
    try (HistoryTape tape = HistoryTape.open(file)) {
      assertThat(tape.header().startedAt()).isEqualTo(Instant.parse("2026-04-01T12:00:00Z"));
    }
    assertThat(history.end()).isEqualTo(HistoryEnd.CLOSED);
    assertThat(history.isComplete()).isTrue();
  }

  @Test
  void flushesLevelsWithoutEventOrClose() throws IOException {
    NodeId node = NodeId.of(1);
    Fact levels = new Fact.NodeLevels(node, 1, node, 7, 7, 7);
    try (HistoryWriter writer =
        HistoryWriter.open(file, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity())) {
      writer.onFact(new FactRecord(1, 0, "n1", null, levels));

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.readString(file).contains("node-levels"));
    }
  }

  @Test
  void readsFileReformattedByOtherTools() throws IOException {
    write(SampleFacts.all(), HistoryWriter.DEFAULT_MAX_BYTES, 1_000);
    String text = Files.readString(file);
    String otherOrder =
        text.replaceFirst("\\{(.*),(\"startedAt.*)}\n", "{$2,$1}\n")
            .replaceAll("(?m)^\\{(\"sequence\":\\d+),(.*)}$", "{$2,$1}")
            .replaceAll("(?m)^\\{(\"note\":.*),(\"count.*)}$", "{$2,$1}");
    assertThat(otherOrder).contains("\"sequence\":1}\n").contains("\"note\":\"closed\"}\n");

    for (String saved :
        List.of(
            "\uFEFF" + text.replace("\n", "\r\n"),
            text + "\r\n\n",
            text.strip(),
            text.replaceAll("(?m)^\\{\"sequence\":", "{ \"sequence\": "),
            otherOrder)) {
      Files.writeString(file, saved);
      assertWhole();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\uFEFF", ""})
  void namesEncodingOfFileSavedAsUtf16(String mark) throws IOException {
    write(SampleFacts.all(), HistoryWriter.DEFAULT_MAX_BYTES, 1_000);
    String text = mark + Files.readString(file);

    for (Charset saved : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      Files.writeString(file, text, saved);
      assertThatThrownBy(() -> History.read(file))
          .isInstanceOf(HistoryDamagedException.class)
          .hasMessageContaining("not text in UTF-8");
    }
  }

  private void assertWhole() throws IOException {
    History history = History.read(file);
    assertThat(history.facts()).isEqualTo(SampleFacts.all());
    assertThat(history.end()).isEqualTo(HistoryEnd.CLOSED);

    List<FactRecord> facts = new ArrayList<>();
    List<HistoryNote> notes = new ArrayList<>();
    try (HistoryTape tape = HistoryTape.open(file)) {
      boolean torn =
          tape.readThrough((bytes, from, to, line) -> {
            switch (tape.parse(bytes, from, to, line)) {
              case HistoryLine.OfFact read -> facts.add(read.fact());
              case HistoryLine.OfNote read -> notes.add(read.note());
            }
          });
      assertThat(torn).isFalse();
    }
    assertThat(facts).isEqualTo(SampleFacts.all());
    assertThat(notes).extracting(HistoryNote::note).containsExactly(HistoryNote.Kind.CLOSED);
  }

  @Test
  void writesVersionedHeaderWithoutHostDetails() throws IOException {
    write(List.of(), HistoryWriter.DEFAULT_MAX_BYTES, 1_000);

    assertThat(Files.readAllLines(file))
        .containsExactly(
            "{\"lifeboatHistory\":2,\"startedAt\":\"2026-04-01T12:00:00Z\"}",
            "{\"note\":\"closed\",\"count\":0}");
  }

  @Test
  void recordsNoteForMissingFacts() throws IOException {
    List<FactRecord> facts = new ArrayList<>(SampleFacts.all());
    facts.subList(3, 6).clear();
    write(facts, HistoryWriter.DEFAULT_MAX_BYTES, 1_000);
    History history = History.read(file);

    assertThat(history.facts()).isEqualTo(facts);
    assertThat(history.notes()).contains(new HistoryNote(HistoryNote.Kind.FACTS_MISSING, 3));
    assertThat(history.isComplete()).isFalse();
  }

  @Test
  void accountsForEveryFactDroppedByFullQueue() throws IOException {
    int offered = 20_000;
    HistoryWriter writer =
        HistoryWriter.open(
            file, HistoryWriter.DEFAULT_MAX_BYTES, 4, NOON, UnaryOperator.identity());
    try (writer) {
      for (int i = 1; i <= offered; i++) {
        writer.onFact(killed(i));
      }
    }
    History history = History.read(file);
    long missing =
        history.notes().stream()
            .filter(note -> note.note() == HistoryNote.Kind.FACTS_MISSING)
            .mapToLong(HistoryNote::count)
            .sum();

    assertThat(missing).isEqualTo(writer.dropped());
    // The very first facts can be missing without a note only when none was written before them.
    assertThat(history.facts().getFirst().sequence()).isEqualTo(1);
    assertThat(history.facts().size() + missing).isEqualTo(offered);
  }

  @Test
  void simulatedClusterWaitsForDiskAndLosesNothing() throws IOException {
    int offered = 5_000;
    Fact starting =
        new Fact.ClusterStarting(
            List.of(NodeId.of(1)), 500, 100, false, 7, EngineKind.ATOMIX, true);
    try (HistoryWriter writer =
        HistoryWriter.open(
            file, HistoryWriter.DEFAULT_MAX_BYTES, 16, NOON, UnaryOperator.identity())) {
      writer.onFact(new FactRecord(1, 0, FactRecord.CONDUCTOR, null, starting));
      IntStream.rangeClosed(2, offered).forEach(sequence -> writer.onFact(level(sequence)));
    }

    assertThat(History.read(file).facts()).hasSize(offered);
  }

  @Test
  void sizeLimitDropsOperationsThenLevelsThenEvents() throws IOException {
    long maxBytes = 20_000;
    List<FactRecord> facts = new ArrayList<>();
    for (int i = 1; i <= 200; i++) {
      facts.add(
          new FactRecord(
              3L * i - 2, i, "client", null, new Fact.OperationHistory(i, List.of(), i, 0)));
      facts.add(level(3 * i - 1));
      facts.add(killed(3 * i));
    }
    List<HistoryNote> announced = new CopyOnWriteArrayList<>();
    try (HistoryWriter writer =
        HistoryWriter.open(file, maxBytes, 1_000, NOON, UnaryOperator.identity())) {
      writer.onShortage(announced::add);
      facts.forEach(writer::onFact);
    }
    History history = History.read(file);

    assertThat(Files.size(file)).isBetween(maxBytes * 3 / 4, maxBytes);
    assertThat(history.notes())
        .extracting(HistoryNote::note)
        .containsExactly(
            HistoryNote.Kind.OPERATIONS_LEFT_OUT,
            HistoryNote.Kind.LEVELS_LEFT_OUT,
            HistoryNote.Kind.FULL,
            HistoryNote.Kind.CLOSED);
    assertThat(announced).isEqualTo(history.notes().subList(0, 3));
    assertThat(count(history, Fact.OperationHistory.class))
        .isLessThan(count(history, Fact.Level.class) - 5);
    assertThat(count(history, Fact.Level.class))
        .isLessThan(count(history, Fact.NodeKilled.class) - 5);
    assertThat(count(history, Fact.NodeKilled.class))
        .isEqualTo(history.facts().getLast().sequence() / 3);
    assertThat(history.facts().getLast().fact()).isInstanceOf(Fact.NodeKilled.class);
    assertThat(history.isComplete()).isFalse();
  }

  @Test
  void skipsAndReportsTornLastLine() throws IOException {
    write(SampleFacts.all(), HistoryWriter.DEFAULT_MAX_BYTES, 1_000);
    List<String> lines = Files.readAllLines(file);
    String kept = String.join("\n", lines.subList(0, 6)) + "\n";
    Files.writeString(file, kept + lines.get(6).substring(0, 20));

    assertThat(History.read(file).facts()).isEqualTo(SampleFacts.all().subList(0, 5));
    assertThat(History.read(file).end()).isEqualTo(HistoryEnd.TORN);
  }

  @Test
  void reportsUnfinishedHistoryAsOpen() throws IOException {
    Files.writeString(file, "{\"lifeboatHistory\":2}\n" + FactJson.toLine(killed(1)) + "\n");

    assertThat(History.read(file).end()).isEqualTo(HistoryEnd.OPEN);
  }

  @Test
  void rejectsDamagedLineAndReportsPosition() throws IOException {
    damageLine(4);

    assertThatThrownBy(() -> History.read(file))
        .isInstanceOf(HistoryDamagedException.class)
        .hasMessageMatching("run\\.jsonl:4:\\d+: .*");
  }

  @Test
  void readsUpToDamagedLine() throws IOException {
    damageLine(4);
    History history = History.readUpToDamage(file);

    assertThat(history.facts()).isEqualTo(SampleFacts.all().subList(0, 2));
    assertThat(history.end()).isEqualTo(HistoryEnd.DAMAGED);
    assertThat(history.damage()).hasValueSatisfying(d -> assertThat(d.line()).isEqualTo(4));
  }

  @Test
  void rejectsOutOfOrderFact() throws IOException {
    String line = FactJson.toLine(killed(7)) + "\n";
    Files.writeString(file, "{\"lifeboatHistory\":2}\n" + line + line);

    assertThatThrownBy(() -> History.read(file))
        .hasMessage("run.jsonl:3:1: event 7 follows event 7");
  }

  @Test
  void rejectsContentAfterClosingLine() throws IOException {
    write(List.of(killed(1)), HistoryWriter.DEFAULT_MAX_BYTES, 10);
    Files.writeString(file, Files.readString(file) + FactJson.toLine(killed(2)) + "\n");

    assertThatThrownBy(() -> History.read(file))
        .hasMessage("run.jsonl:4:1: something follows the closing line");
  }

  @Test
  void rejectsUnknownVersionAndEmptyOrUnrelatedFiles() throws IOException {
    Files.writeString(file, "{\"lifeboatHistory\":3}\n");
    assertThatThrownBy(() -> HistoryReader.open(file))
        .hasMessage(
            "run.jsonl:1:1: version 3 of the format is not known here, only up to version 2");

    Files.writeString(file, "");
    assertThatThrownBy(() -> HistoryReader.open(file)).hasMessageContaining("this is empty");

    Files.writeString(file, "hello\n");
    assertThatThrownBy(() -> HistoryReader.open(file))
        .hasMessageStartingWith("run.jsonl:1:1: a history starts with");

    Files.write(file, new byte[] {'{', (byte) 0xff, '\n'});
    assertThatThrownBy(() -> HistoryReader.open(file)).hasMessageContaining("UTF-8");
  }

  @Test
  void failsFastOnUnwritableFile() {
    assertThatThrownBy(() -> HistoryWriter.open(directory, 1_000, UnaryOperator.identity()))
        .isInstanceOf(IOException.class);
  }

  @Test
  void stalledDiskLosesLevelsButNoEvent() throws IOException {
    CompletableFuture<Void> stalled = new CompletableFuture<>();
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    int last = 20_000;
    try (HistoryWriter writer =
        HistoryWriter.open(
            file,
            HistoryWriter.DEFAULT_MAX_BYTES,
            line -> {
              stalled.complete(null);
              resumed.join();
              return line;
            })) {
      writer.onFact(killed(1));
      stalled.join();
      for (int i = 2; i < last; i++) {
        writer.onFact(level(i));
      }
      writer.onFact(killed(last));
      resumed.complete(null);
      assertThat(writer.dropped()).isPositive();
    }

    assertThat(History.read(file).facts().getLast()).isEqualTo(killed(last));
  }

  @Test
  void notifiesLateListenerOfFailure() throws IOException {
    HistoryWriter writer =
        HistoryWriter.open(
            file,
            HistoryWriter.DEFAULT_MAX_BYTES,
            line -> {
              Thread.currentThread().interrupt();
              return line;
            });
    writer.onFact(killed(1));
    writer.close();
    List<IOException> failures = new ArrayList<>();

    writer.onFailure(failures::add);

    assertThat(failures).containsExactly(writer.failure().orElseThrow());
  }

  @Test
  void readsLinesLongerThanBufferUpToLimit() throws IOException {
    String padded = FactJson.toLine(killed(1)) + " ".repeat(200_000);
    Files.writeString(file, "{\"lifeboatHistory\":2}\n" + padded + "\n" + " ".repeat(5_000_000));

    History history = History.readUpToDamage(file);

    assertThat(history.facts()).containsExactly(killed(1));
    assertThat(history.damage().orElseThrow().message()).contains("longer than any event");
  }

  private static long count(History history, Class<? extends Fact> kind) {
    return history.facts().stream().filter(record -> kind.isInstance(record.fact())).count();
  }

  private void write(List<FactRecord> facts, long maxBytes, int queue) throws IOException {
    try (HistoryWriter writer =
        HistoryWriter.open(file, maxBytes, queue, NOON, UnaryOperator.identity())) {
      facts.forEach(writer::onFact);
    }
  }

  private void damageLine(int number) throws IOException {
    write(SampleFacts.all(), HistoryWriter.DEFAULT_MAX_BYTES, 1_000);
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.set(number - 1, lines.get(number - 1).replace("\"kind\"", "\"kinds\""));
    Files.writeString(file, String.join("\n", lines) + "\n", StandardCharsets.UTF_8);
  }

  private static FactRecord killed(int sequence) {
    return new FactRecord(
        sequence, sequence, FactRecord.CONDUCTOR, null, new Fact.NodeKilled(NodeId.of(1), null));
  }

  private static FactRecord level(int sequence) {
    return new FactRecord(
        sequence,
        sequence,
        "n1",
        null,
        new Fact.ReplicaDigest(NodeId.of(1), 1, "0011223344556677"));
  }
}
