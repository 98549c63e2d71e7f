package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotImageTest {
  private static final SnapshotImage IMAGE =
      SnapshotImage.of(400, 3, 1_700_000_000_000L, "the state".getBytes(StandardCharsets.UTF_8));

  @TempDir Path node;

  @Test
  void detectsEveryBitFlipWithoutStoredChecksums() throws IOException {
    TestJournal.write(node);
    Path file = node.resolve("n1-400.snapshot");
    try (SnapshotFiles files = new SnapshotFiles(NodeId.of(1), node)) {
      files.replaceWith(IMAGE);
    }
    assertThat(JournalScanner.scan(node, ScanOptions.forStoppedNode()).snapshotIndex())
        .isEqualTo(400);

    for (int bit = 0; bit < Bytes.concat(IMAGE.fileParts()).length * Byte.SIZE; bit++) {
      byte[] bytes = Bytes.concat(IMAGE.fileParts());
      bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      Files.write(file, bytes);

      ScanResult scan = JournalScanner.scan(node, ScanOptions.forStoppedNode());
      assertThat(scan.snapshotIndex()).as("bit %d", bit).isZero();
      assertThat(scan.findings().getFirst().kind())
          .isIn(FindingKind.BAD_SNAPSHOT, FindingKind.INCOMPLETE_SNAPSHOT);
    }
  }

  @Test
  void readsLegacySnapshotAndAddsChecksum() throws IOException {
    try (TestJournal journal = new TestJournal(node)) {
      journal.snapshot(400, true);
    }

    SnapshotImage old = SnapshotImage.read(node.resolve("n1-400.snapshot"));

    assertThat(old.index()).isEqualTo(400);
    assertThat(old.term()).isZero();
    SnapshotImage received =
        SnapshotImage.fromReceived(400, old.timeMs(), old.withTrailer(old.content()));
    assertThat(received.isIntact()).isTrue();
    assertThat(received.content()).isNotEmpty().isEqualTo(old.content());
  }

  @Test
  void receivedSnapshotWithoutTrailerIsNotIntact() {
    assertThat(SnapshotImage.fromReceived(400, IMAGE.timeMs(), IMAGE.content()).isIntact())
        .isFalse();
    assertThat(SnapshotImage.fromReceived(400, IMAGE.timeMs(), new byte[100]).isIntact()).isFalse();
  }
}
