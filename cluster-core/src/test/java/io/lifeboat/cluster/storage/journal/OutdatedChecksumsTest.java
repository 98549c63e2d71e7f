package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Version 1.3.0 was killed after a leader had replaced the last three of 25 records, and before it
 * had stored their new checksums.
 */
class OutdatedChecksumsTest {
  private static final NodeId N1 = NodeId.of(1);

  @TempDir Path node;

  @BeforeEach
  void replaceRecords() throws IOException {
    append(1, 25);
    TestJournal.storeChecksums(node, 1, 25);
    SegmentFile.Name segment = SegmentFile.list(node).getFirst();
    SegmentFile.wipe(segment, SegmentFile.range(segment, 23, 25, 0));
    append(2, 3);
    markOutdatedFrom(23);
  }

  @Test
  void outdatedChecksumsAreNoDamage() throws IOException {
    assertThat(findings()).isEmpty();
  }

  @Test
  void misdirectedRecordBeforeReplacedOnesIsDamage() throws IOException {
    FileCorruptor.misdirectWrite(node, 21, 22);

    assertThat(findings()).extracting(Finding::index).containsExactly(22L);
  }

  @Test
  void nextProcessDropsThemAndProtectsItsOwnRecords() throws IOException {
    try (AcknowledgedState acknowledged = AcknowledgedState.open(N1, node);
        RecordChecksums checksums = RecordChecksums.open(N1, node)) {
      acknowledged.trim(checksums, 1, 25);
    }
    assertThat(findings()).isEmpty();

    append(2, 2);
    TestJournal.storeChecksums(node, 26, 27);
    FileCorruptor.misdirectWrite(node, 26, 27);

    assertThat(findings()).extracting(Finding::index).containsExactly(27L);
  }

  @Test
  void markOfStillEarlierVersionLeavesAllRecordsProtected() throws IOException {
    TestJournal.storeChecksums(node, 23, 25);
    Path file = node.resolve("n1.mark");
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, 36, 64, (byte) 0);
    Arrays.fill(bytes, 100, 128, (byte) 0);
    Files.write(file, bytes);
    assertThat(findings()).isEmpty();

    FileCorruptor.misdirectWrite(node, 24, 25);

    assertThat(findings()).extracting(Finding::index).containsExactly(25L);
  }

  private void append(long term, int count) throws IOException {
    try (TestJournal journal = new TestJournal(node);
        AcknowledgedState acknowledged = AcknowledgedState.open(N1, node)) {
      journal.put(term, count, 8, 8);
      journal.vote(term, "n2");
      acknowledged.recordTermAndVote(term, NodeId.of(2));
      acknowledged.recordAppended(journal.log().writer().getLastIndex());
    }
  }

  /** The checksum of each slot's second part continues that of the first. */
  private void markOutdatedFrom(long index) throws IOException {
    Path file = node.resolve("n1.mark");
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
    for (int slot : List.of(0, 64)) {
      CRC32C crc = new CRC32C();
      crc.update(bytes.slice(slot, 32));
      crc.update(bytes.putLong(slot + 36, index).slice(slot + 36, 8));
      bytes.putInt(slot + 44, (int) crc.getValue());
    }
    Files.write(file, bytes.array());
  }

  private List<Finding> findings() throws IOException {
    return NodeScanner.scanBeforeStart(N1, node, ScanOptions.forStoppedNode(), true).findings();
  }
}
