package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.engine.Engine;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that shrink or grow while they are read. */
class ChangingFilesTest {
  @TempDir Path node;

  @Test
  void readersFailWithExceptionWhenOpenFileShrinks() throws IOException {
    TestJournal.write(node);
    SegmentFile.Name first = SegmentFile.list(node).getFirst();
    try (SegmentReader records = new SegmentReader(first.file(), 1_000);
        SegmentFile entries = SegmentFile.open(first)) {
      truncate(first.file(), 100);

      assertThatThrownBy(() -> records.computeChecksumAt(8_192, 500))
          .isInstanceOf(FileShrankException.class);
      assertThatThrownBy(() -> entries.entry(60)).isInstanceOf(FileShrankException.class);
    }
  }

  @Test
  void tailCutDuringScanIsTornNotDamaged() throws IOException {
    TestJournal.write(node);

    assertThat(scanWhileCutting(RecordLocations.of(node).getLast()).verdict())
        .isEqualTo(ScanVerdict.TORN_TAIL);
  }

  @Test
  void innerRecordsCutDuringScanAreDamage() throws IOException {
    TestJournal.write(node);

    assertThat(scanWhileCutting(RecordLocations.of(node).get(200)).verdict())
        .isEqualTo(ScanVerdict.DAMAGED);
  }

  @Test
  void rereadSeesRecordAppendedMeanwhile() throws IOException {
    try (TestJournal journal = new TestJournal(node)) {
      journal.initialize(1);
      RecordLocations.Location last = RecordLocations.of(node).getLast();
      long end = last.offset() + last.bytes();
      try (SegmentReader records = new SegmentReader(last.file(), 1_000)) {
        assertThat(records.isIntactAt(end)).isFalse();
        journal.initialize(2);
        assertThat(records.isIntactOnReread(end)).isTrue();
      }
    }
  }

  @Test
  void readsRangesLongerThanBuffer() throws IOException {
    byte[] content = new byte[3 * BufferedFile.BUFFER_BYTES];
    new Random(1).nextBytes(content);
    byte[] expected = Arrays.copyOfRange(content, 7, content.length);
    CRC32 whole = new CRC32();
    whole.update(expected);
    try (BufferedFile file = new BufferedFile(Files.write(node.resolve("long"), content))) {
      CRC32 inParts = new CRC32();
      file.update(inParts, 7, expected.length);

      assertThat(inParts.getValue()).isEqualTo(whole.getValue());
      assertThat(file.bytesAt(7, expected.length)).isEqualTo(expected);
    }
  }

  /** Cuts the file inside this record once the first segment has been scanned. */
  private ScanResult scanWhileCutting(RecordLocations.Location record) throws IOException {
    ScanOptions options =
        ScanOptions.forStoppedNode()
            .withProgress((_, _, _) -> truncate(record.file(), record.contentOffset() + 5));
    return Engine.of(EngineKind.ATOMIX).files().scanFolder(node, options, false);
  }

  private static void truncate(Path file, long size) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(size);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
