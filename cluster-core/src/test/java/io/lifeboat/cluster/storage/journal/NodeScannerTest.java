package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log of {@link TestJournal#write} ends at index 442, in term 3, with a vote for n2. */
class NodeScannerTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final long LAST = 442;

  @TempDir Path node;

  private ScanResult scan() throws IOException {
    return NodeScanner.scanBeforeStart(N1, node, ScanOptions.forStoppedNode(), true);
  }

  private void mark(long acknowledged, long term) throws IOException {
    AcknowledgedState acknowledgedState = AcknowledgedState.open(N1, node);
    acknowledgedState.recordTermAndVote(term, NodeId.of(2));
    acknowledgedState.recordAppended(acknowledged);
    acknowledgedState.close();
  }

  @Test
  void toleratesTornRecordOnlyIfProvablyUnacknowledged() throws IOException {
    TestJournal.write(node);
    long last = RecordLocations.of(node).getLast().index();
    assertThat(last).isEqualTo(LAST);
    FileCorruptor.tearTail(node, 3);
    assertThat(scan().verdict()).as("nothing tells").isEqualTo(ScanVerdict.DAMAGED);
    mark(LAST - 1, 3);
    assertThat(scan().verdict()).as("not acknowledged").isEqualTo(ScanVerdict.TORN_TAIL);
    mark(LAST, 3);
    assertThat(scan().verdict()).as("acknowledged").isEqualTo(ScanVerdict.DAMAGED);
    assertThat(scan().findings()).extracting(Finding::kind).contains(FindingKind.MISSING_TAIL);
  }

  @Test
  void detectsCleanLogEndBeforeAcknowledgedIndex() throws IOException {
    TestJournal.write(node);
    mark(LAST, 3);
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.SOUND);
    mark(LAST + 1, 3);
    assertThat(scan().findings())
        .extracting(Finding::kind)
        .containsExactly(FindingKind.MISSING_TAIL);
  }

  @Test
  void requiresMatchingTermButToleratesForgottenVote() throws IOException {
    TestJournal.write(node);
    mark(LAST, 3);
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.SOUND);
    mark(LAST, 4);
    assertThat(scan().findings()).extracting(Finding::kind).containsExactly(FindingKind.BAD_VOTE);
    mark(LAST, 2);
    assertThat(scan().findings()).extracting(Finding::kind).containsExactly(FindingKind.BAD_VOTE);
  }

  @Test
  void reportsEmptyFolderAsDamagedIfNodeParticipated() throws IOException {
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.DAMAGED);
    assertThat(NodeScanner.scanBeforeStart(N1, node, ScanOptions.forStoppedNode(), false).verdict())
        .isEqualTo(ScanVerdict.NO_JOURNAL);
    mark(5, 1);
    assertThat(NodeScanner.scanBeforeStart(N1, node, ScanOptions.forStoppedNode(), false).verdict())
        .isEqualTo(ScanVerdict.DAMAGED);
  }

  @Test
  void detectsMisplacedRecordWithValidChecksum() throws IOException {
    TestJournal.write(node);
    mark(LAST, 3);
    TestJournal.storeChecksums(node, 1, LAST);
    TestJournal.storeChecksums(node, 300, LAST);
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.SOUND);
    int found = 0;
    for (RecordLocations.Location place : RecordLocations.of(node)) {
      long from = alike(place);
      if (from > 0) {
        FileCorruptor.misdirectWrite(node, from, place.index());
        assertThat(JournalScanner.scan(node, ScanOptions.forStoppedNode()).verdict())
            .isEqualTo(ScanVerdict.SOUND);
        assertThat(scan().findings())
            .anySatisfy(finding -> {
              assertThat(finding.kind()).isEqualTo(FindingKind.CHANGED_SINCE_SEALED);
              assertThat(finding.index()).isEqualTo(place.index());
            });
        found++;
        break;
      }
    }
    assertThat(found).isEqualTo(1);
  }

  private long alike(RecordLocations.Location place) throws IOException {
    return RecordLocations.of(node).stream()
        .filter(other -> other.bytes() == place.bytes() && other.index() > place.index())
        .mapToLong(RecordLocations.Location::index)
        .findFirst()
        .orElse(0);
  }

  @Test
  void detectsEveryFlippedBitOfFirstIndex() throws IOException {
    TestJournal.write(node);
    mark(LAST, 3);
    List<SegmentFile.Name> segments = SegmentFile.list(node);
    Path file = segments.getFirst().file();
    byte[] intact = Files.readAllBytes(file);
    TestJournal.storeChecksums(node, 1, LAST);

    for (int bit = 0; bit < Long.SIZE; bit++) {
      byte[] damaged = intact.clone();
      ByteBuffer.wrap(damaged).putLong(12, 1 ^ (1L << bit));
      Files.write(file, damaged);

      assertThat(scan().verdict()).as("bit %d", bit).isEqualTo(ScanVerdict.DAMAGED);
    }
  }

  @Test
  void recordWithoutChecksumIsTornUnlessAcknowledged() throws IOException {
    TestJournal.write(node);
    RecordLocations.Location last = RecordLocations.of(node).getLast();
    RecordAccess.write(last.file(), last.offset() + Integer.BYTES, ByteBuffer.allocate(4));

    mark(LAST - 1, 3);
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.TORN_TAIL);
    mark(LAST, 3);
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.DAMAGED);
  }
}
