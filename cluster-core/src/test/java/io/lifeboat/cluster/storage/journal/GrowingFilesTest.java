package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a node whose log is compacted again and again. */
class GrowingFilesTest {
  private static final NodeId N1 = NodeId.of(1);

  @TempDir Path node;

  @Test
  void recordChecksumsStayBoundedAndDetectMisdirectedRecord() throws IOException {

    try (TestJournal journal = new TestJournal(node, 256 * 1024)) {
      for (long last = 10_000; last <= 60_000; last += 10_000) {
        journal.put(1, 10_000, 8, 8);
        TestJournal.storeChecksums(node, last - 9_999, last);
        journal.compact(last - 1_000);
      }
    }
    assertThat(Files.size(node.resolve("n1.crcs"))).isLessThan(30_000L * Integer.BYTES);
    assertThat(RecordChecksums.compare(N1, node, 60_000, List.of())).isEmpty();

    FileCorruptor.misdirectWrite(node, 59_501, 59_500);

    assertThat(RecordChecksums.compare(N1, node, 60_000, List.of()))
        .extracting(Finding::index)
        .containsExactly(59_500L);
  }

  @Test
  void oversizedSegmentShrinksWithoutLosingEntries() throws IOException {
    try (TestJournal journal = new TestJournal(node, 4 << 20)) {
      journal.put(1, 1_000, 100, 200);
      journal.vote(1, "n2");
    }
    assertThat(
            ChecksumWriter.storeForStoppedNode(
                    node, new ChecksumWriter.EngineState(1_000, null, null))
                .sealed())
        .isTrue();

    ChecksumWriter.prepareForOpen(node);
    LastSegment.shrink(node, 64);

    ScanResult scan = JournalScanner.scan(node, ScanOptions.forStoppedNode());
    assertThat(scan.findings()).isEmpty();
    assertThat(scan.lastIndex()).isEqualTo(1_000);
    try (TestJournal journal = new TestJournal(node, 64 * 1024)) {
      journal.put(1, 20, 100, 200);
    }
    assertThat(SegmentFile.list(node)).hasSize(2);
    assertThat(JournalScanner.scan(node, ScanOptions.forStoppedNode()).lastIndex())
        .isEqualTo(1_020);
  }

  /** A full disk leaves an empty file, and a kill may leave one with zeros. */
  @ParameterizedTest
  @ValueSource(ints = {0, TestJournal.SEGMENT_BYTES})
  void unwrittenSegmentIsHarmless(int bytes) throws IOException {
    TestJournal.write(node);
    Path unwritten = node.resolve("n1-" + (SegmentFile.list(node).size() + 1) + ".log");
    Files.write(unwritten, new byte[bytes]);

    assertThat(scanAfterAcknowledging(442).findings()).isEmpty();
    LastSegment.deleteIfUnwritten(node);

    assertThat(unwritten).doesNotExist();
    assertThat(scanAfterAcknowledging(442).lastIndex()).isEqualTo(442);
  }

  @Test
  void reportsZeroedSegmentWithAcknowledgedEntriesAsDamaged() throws IOException {
    TestJournal.write(node);
    Files.write(SegmentFile.list(node).getLast().file(), new byte[TestJournal.SEGMENT_BYTES]);

    assertThat(scanAfterAcknowledging(442).verdict()).isEqualTo(ScanVerdict.DAMAGED);
  }

  private ScanResult scanAfterAcknowledging(long index) throws IOException {
    try (AcknowledgedState acknowledged = AcknowledgedState.open(N1, node)) {
      acknowledged.recordTermAndVote(3, NodeId.of(2));
      acknowledged.recordAppended(index);
    }
    return NodeScanner.scanBeforeStart(N1, node, ScanOptions.forStoppedNode(), true);
  }

  @Test
  void retriesScanAfterConcurrentCompaction() throws IOException {
    TestJournal.write(node);
    Path first = SegmentFile.list(node).getFirst().file();
    AtomicInteger scans = new AtomicInteger();

    ScanResult result =
        StableScan.of(
            node,
            () -> {
              Files.deleteIfExists(first);
              ScanResult scan = JournalScanner.scan(node, ScanOptions.forStoppedNode());
              scans.incrementAndGet();
              try (SnapshotFiles files = new SnapshotFiles(N1, node)) {
                files.replaceWith(SnapshotImage.of(400, 3, 0, new byte[1]));
              }
              return scan;
            });

    assertThat(scans).hasValue(2);
    assertThat(result.verdict()).isEqualTo(ScanVerdict.SOUND);
  }

  @Test
  void damageInUnchangedFilesIsReported() throws IOException {
    TestJournal.write(node);
    Files.delete(SegmentFile.list(node).getFirst().file());

    assertThat(
            StableScan.of(node, () -> JournalScanner.scan(node, ScanOptions.forStoppedNode()))
                .verdict())
        .isEqualTo(ScanVerdict.DAMAGED);
  }
}
