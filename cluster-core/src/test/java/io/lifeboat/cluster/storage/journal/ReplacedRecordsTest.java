package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader replaces uncommitted entries of a node that has stored the checksums of 25 records. */
class ReplacedRecordsTest {
  private static final NodeId N1 = NodeId.of(1);

  @TempDir Path node;
  private AcknowledgedState acknowledged;
  private RecordChecksums checksums;

  @BeforeEach
  void writeLog() throws IOException {
    RecordChecksums.prepare(N1, node);
    start();
    append(1, 25);
    storeChecksums();
  }

  @AfterEach
  void kill() {
    acknowledged.close();
  }

  @Test
  void killBeforeChecksumsFollowIsNoDamage() throws IOException {
    truncateAfter(22);
    append(2, 3);
    kill();

    assertThat(findings()).isEmpty();
  }

  @Test
  void runningScanBeforeChecksumsFollowFindsNoDamage() throws IOException {
    truncateAfter(22);
    append(2, 3);

    assertThat(RecordChecksums.compare(N1, node, 25, List.of())).isEmpty();
  }

  @Test
  void killAfterLogRegrowsOverOldChecksumsIsNoDamage() throws IOException {
    truncateAfter(22);
    append(2, 1);
    storeChecksums();
    append(2, 2);
    kill();

    assertThat(findings()).isEmpty();
  }

  @Test
  void truncationWhileChecksumsAreStoredStaysPending() throws IOException {
    AcknowledgedState.PendingRange range = acknowledged.takePendingRange();
    checksums.storeUpTo(range.changedFrom(), range.upTo());
    truncateAfter(22);
    append(2, 3);
    acknowledged.confirmPendingRange();
    kill();

    assertThat(findings()).isEmpty();
  }

  @Test
  void misdirectedRecordBeforeReplacedOnesIsDamage() throws IOException {
    truncateAfter(22);
    append(2, 3);
    kill();
    FileCorruptor.misdirectWrite(node, 21, 22);

    assertThat(findings()).extracting(Finding::index).containsExactly(22L);
  }

  @Test
  void laterProcessProtectsReplacedRecords() throws IOException {
    truncateAfter(22);
    append(2, 3);
    kill();
    start();
    kill();
    assertThat(findings()).isEmpty();

    start();
    storeChecksums();
    kill();
    assertThat(findings()).isEmpty();

    FileCorruptor.misdirectWrite(node, 24, 23);
    assertThat(findings()).extracting(Finding::index).containsExactly(23L);
  }

  @Test
  void markOfEarlierVersionLeavesAllRecordsProtected() throws IOException {
    kill();
    Path file = node.resolve("n1.mark");
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, 36, 64, (byte) 0);
    Arrays.fill(bytes, 100, 128, (byte) 0);
    Files.write(file, bytes);
    assertThat(findings()).isEmpty();

    FileCorruptor.misdirectWrite(node, 24, 25);
    assertThat(findings()).extracting(Finding::index).containsExactly(25L);
  }

  private void start() throws IOException {
    acknowledged = AcknowledgedState.open(N1, node);
    checksums = RecordChecksums.open(N1, node, () -> SegmentFile.list(node));
  }

  private void append(long term, int count) {
    try (TestJournal journal = new TestJournal(node)) {
      journal.put(term, count, 8, 8);
      journal.vote(term, "n2");
      acknowledged.recordTermAndVote(term, NodeId.of(2));
      acknowledged.recordAppended(journal.log().writer().getLastIndex());
    }
  }

  private void truncateAfter(long kept) throws IOException {
    acknowledged.recordTruncation(kept);
    SegmentFile.Name segment = SegmentFile.list(node).getFirst();
    SegmentFile.wipe(segment, SegmentFile.range(segment, kept + 1, 25, 0));
  }

  private void storeChecksums() throws IOException {
    AcknowledgedState.PendingRange range = acknowledged.takePendingRange();
    checksums.storeUpTo(range.changedFrom(), range.upTo());
    acknowledged.confirmPendingRange();
  }

  private List<Finding> findings() throws IOException {
    return NodeScanner.scanBeforeStart(N1, node, ScanOptions.forStoppedNode(), true).findings();
  }
}
