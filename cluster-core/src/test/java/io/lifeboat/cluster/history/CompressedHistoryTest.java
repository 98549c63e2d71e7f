package io.lifeboat.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lifeboat.cluster.fact.FactRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompressedHistoryTest {
  private static final List<FactRecord> FACTS = SampleFacts.all();

  @TempDir Path directory;
  private Path file;
  private byte[] text;

  @BeforeEach
  void write() throws IOException {
    file = directory.resolve("run.lifeboat.gz");
    try (HistoryWriter writer =
        HistoryWriter.open(file, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity())) {
      FACTS.forEach(writer::onFact);
    }
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      text = in.readAllBytes();
    }
  }

  @Test
  void recognisesGzipByContent() throws IOException {
    History history = History.read(Files.move(file, directory.resolve("mail.bin")));

    assertThat(history.facts()).isEqualTo(FACTS);
    assertThat(history.isComplete()).isTrue();
    assertThat(History.read(Files.write(file, text)).facts()).isEqualTo(FACTS);
  }

  @Test
  void fileOfKilledWriterHasAllWrittenFacts() throws IOException {
    try (HistoryWriter writer =
        HistoryWriter.open(file, HistoryWriter.DEFAULT_MAX_BYTES, UnaryOperator.identity())) {
      assertThat(History.read(file).facts()).isEmpty();
      FACTS.forEach(writer::onFact);

      await().atMost(Duration.ofMinutes(1)).until(() -> History.read(file).facts().equals(FACTS));
      assertThat(History.read(file).end()).isEqualTo(HistoryEnd.OPEN);
    }
  }

  @Test
  void cutFileGivesItsFirstFactsOrNamesCause() throws IOException {
    byte[] packed = Files.readAllBytes(file);

    History history = History.read(Files.write(file, Arrays.copyOf(packed, packed.length / 2)));

    assertThat(history.facts()).isNotEmpty().isEqualTo(FACTS.subList(0, history.facts().size()));
    assertThat(history.end()).isIn(HistoryEnd.TORN, HistoryEnd.OPEN);
    assertThatThrownBy(() -> History.read(Files.write(file, Arrays.copyOf(packed, 20))))
        .hasMessageContaining("(gzip) is cut short");
  }

  @Test
  void damageIsBlamedOnCompressedData() throws IOException {
    byte[] packed = Files.readAllBytes(file);
    for (int at : new int[] {packed.length / 2, packed.length - 6}) {
      byte[] changed = packed.clone();
      changed[at] ^= 0x10;

      History history = History.readUpToDamage(Files.write(file, changed));

      assertThat(history.facts()).startsWith(FACTS.getFirst());
      assertThat(history.damage().orElseThrow().message()).contains("(gzip) is damaged");
    }
  }

  @Test
  void limitAppliesToUnpackedSize() throws IOException {
    compress(Arrays.copyOf(text, 2 << 20));

    assertThat(Files.size(file)).isLessThan(1 << 20);
    assertThatThrownBy(() -> HistoryTape.open(file, 1 << 20))
        .hasMessage("it is larger than 1 MB when unpacked");
  }

  @Test
  void readsAnyPositionInAnyOrder() throws IOException {
    Random random = new Random(1);
    byte[] content = new byte[3 << 20];
    random.nextBytes(content);
    System.arraycopy(text, 0, content, 0, text.length);
    compress(content);

    try (HistoryTape tape = HistoryTape.open(file)) {
      assertThat(tape.size()).isEqualTo(content.length);
      for (int i = 0; i < 100; i++) {
        int from = i < 3 ? i * 1_500_000 : random.nextInt(content.length);
        int to = Math.min(content.length, from + 200_000);
        assertThat(tape.read(from, 200_000)).isEqualTo(Arrays.copyOfRange(content, from, to));
      }
    }
  }

  private void compress(byte[] content) throws IOException {
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
      out.write(content);
    }
  }
}
