package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksumWriterTest {
  @TempDir Path node;

  private ScanResult scan() throws IOException {
    return JournalScanner.scan(node, ScanOptions.forStoppedNode());
  }

  private List<FindingKind> kinds() throws IOException {
    return scan().findings().stream().map(Finding::kind).toList();
  }

  private static ChecksumWriter.EngineState committed(long index) {
    return new ChecksumWriter.EngineState(index, null, null);
  }

  @Test
  void detectsEveryBitFlipAndMissingByteInSeals() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForStoppedNode(node, committed(442));
    Path file = node.resolve(StoredChecksums.NAME);
    byte[] written = Files.readAllBytes(file);
    for (int bit = 0; bit < written.length * 8; bit++) {
      byte[] flipped = written.clone();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      Files.write(file, flipped);
      assertThatThrownBy(() -> StoredChecksums.read(node))
          .isInstanceOf(ChecksumFileDamagedException.class);
    }
    for (int length = 0; length < written.length; length++) {
      Files.write(file, java.util.Arrays.copyOf(written, length));
      assertThatThrownBy(() -> StoredChecksums.read(node))
          .isInstanceOf(ChecksumFileDamagedException.class);
    }
    assertThat(kinds()).containsExactly(FindingKind.BAD_SEALS);
    assertThatThrownBy(() -> ChecksumWriter.prepareForOpen(node))
        .isInstanceOf(ChecksumFileDamagedException.class);
    assertThat(ChecksumWriter.storeForStoppedNode(node, committed(442)).sealed())
        .as("not sealed over")
        .isFalse();
  }

  @Test
  void neverSealsDamagedFiles() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForStoppedNode(node, committed(442));
    byte[] before = Files.readAllBytes(node.resolve(StoredChecksums.NAME));
    FileCorruptor.flipBits(node, 7, 1, 1);
    ChecksumWriter.Outcome outcome = ChecksumWriter.storeForStoppedNode(node, committed(442));
    assertThat(outcome.sealed()).isFalse();
    assertThat(outcome.scan().verdict()).isEqualTo(ScanVerdict.DAMAGED);
    assertThat(Files.readAllBytes(node.resolve(StoredChecksums.NAME))).isEqualTo(before);
  }

  @Test
  void doesNotResealSnapshotCorruptedAtRuntime() throws IOException {
    TestJournal.write(node);
    try (TestJournal journal = new TestJournal(node)) {
      journal.snapshot(300, true);
    }
    assertThat(
            ChecksumWriter.storeForRunningNode(
                    node, committed(442), ScanOptions.running(442), ChecksumWriter.Write::run)
                .sealed())
        .isTrue();
    FileCorruptor.damageSnapshot(node, FileCorruptor.SnapshotRegion.CONTENT, 2);
    ChecksumWriter.Outcome outcome = ChecksumWriter.storeForStoppedNode(node, committed(442));
    assertThat(outcome.sealed()).isFalse();
    assertThat(outcome.scan().findings())
        .extracting(Finding::kind)
        .containsExactly(FindingKind.BAD_SNAPSHOT);
  }

  @Test
  void scanWritesNothingAfterNodeEnds() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForRunningNode(
        node, committed(442), ScanOptions.running(442), refused -> {});
    assertThat(StoredChecksums.read(node)).isEmpty();
  }

  @Test
  void allowsTruncatingOnlyUncommittedEntriesAfterOpen() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForStoppedNode(node, committed(430));
    ChecksumWriter.prepareForOpen(node);
    try (TestJournal journal = new TestJournal(node)) {
      journal.log().writer().truncate(430);
      journal.initialize(9);
      journal.vote(9, "n1");
    }
    assertThat(scan().findings()).isEmpty();
    try (TestJournal journal = new TestJournal(node)) {
      journal.log().writer().truncate(429);
    }
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.DAMAGED);
    assertThat(scan().findings().getFirst().index()).isEqualTo(430);
  }

  @Test
  void doesNotReportEntriesBeyondScanLimitAsMissing() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForStoppedNode(node, committed(442));
    ChecksumWriter.prepareForOpen(node);
    for (long upTo : new long[] {0, 200, 442}) {
      assertThat(JournalScanner.scan(node, ScanOptions.running(upTo)).findings())
          .as("a node that knows of " + upTo + " committed entries")
          .isEmpty();
    }
    try (TestJournal journal = new TestJournal(node)) {
      journal.log().writer().truncate(300);
    }
    assertThat(JournalScanner.scan(node, ScanOptions.running(200)).findings()).isEmpty();
    assertThat(JournalScanner.scan(node, ScanOptions.running(442)).findings())
        .extracting(Finding::index)
        .containsExactly(301L);
  }

  @Test
  void protectsRecordsSealedAtRuntimeFromMisdirectedWrites() throws IOException {
    try (TestJournal journal = new TestJournal(node)) {
      journal.put(1, 300, 30, 30);
      journal.vote(1, "n1");
      assertThat(
              ChecksumWriter.storeForRunningNode(
                      node, committed(200), ScanOptions.running(300), ChecksumWriter.Write::run)
                  .sealed())
          .isTrue();
      journal.put(1, 50, 30, 30);
    }
    assertThat(scan().findings()).isEmpty();
    assertThat(StoredChecksums.read(node).orElseThrow().segments().getLast().upTo()).isEqualTo(200);
    RecordLocations.Location target = RecordLocations.of(node).get(149);
    RecordLocations.Location source =
        RecordLocations.of(node).stream()
            .filter(p -> p.bytes() == target.bytes() && p.index() != target.index())
            .findFirst()
            .orElseThrow();
    FileCorruptor.misdirectWrite(node, source.index(), target.index());
    assertThat(kinds()).containsExactly(FindingKind.CHANGED_SINCE_SEALED);
  }

  @Test
  void toleratesCompactionAndNewSnapshotOnRunningNode() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForStoppedNode(node, committed(442));
    ChecksumWriter.prepareForOpen(node);
    try (TestJournal journal = new TestJournal(node)) {
      journal.snapshot(300, true);
      journal.compact(300);
      assertThat(scan().findings()).isEmpty();
      journal.snapshot(900, true);
      journal.log().writer().reset(901);
      journal.put(3, 10, 20, 40);
    }
    ScanResult result = scan();
    assertThat(result.findings()).isEmpty();
    assertThat(result.firstIndex()).isEqualTo(901);
    assertThat(ChecksumWriter.storeForStoppedNode(node, committed(905)).sealed()).isTrue();
    assertThat(scan().findings()).isEmpty();
  }

  @Test
  void detectsChangesToStoppedNodeFiles() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.storeForStoppedNode(node, committed(442));
    try (TestJournal journal = new TestJournal(node)) {
      journal.put(3, 1, 20, 20);
    }
    assertThat(kinds()).containsExactly(FindingKind.CHANGED_SINCE_SEALED);
    Files.delete(node.resolve("n1.conf"));
    Files.delete(node.resolve("n1-2.log"));
    assertThat(kinds()).contains(FindingKind.BAD_CONFIGURATION, FindingKind.MISSING_SEGMENT);
  }

  @Test
  void refusesToSealMismatchedTermOrVote() throws IOException {
    TestJournal.write(node);
    NodeId n2 = NodeId.of(2);
    assertThat(
            ChecksumWriter.storeForStoppedNode(node, new ChecksumWriter.EngineState(442, 3L, n2))
                .sealed())
        .isTrue();
    assertThat(
            ChecksumWriter.storeForStoppedNode(
                    node, new ChecksumWriter.EngineState(442, 3L, NodeId.of(1)))
                .sealed())
        .isFalse();
    ChecksumWriter.Outcome other =
        ChecksumWriter.storeForStoppedNode(node, new ChecksumWriter.EngineState(442, 259L, n2));
    assertThat(other.sealed()).isFalse();
    assertThat(other.scan().findings().getLast().part()).isEqualTo(FilePart.VOTE);
  }

  @Test
  void sealsTornTailAsEndOfLog() throws IOException {
    TestJournal.write(node);
    FileCorruptor.tearTail(node, 5);
    ChecksumWriter.Outcome outcome =
        ChecksumWriter.storeForStoppedNode(node, new ChecksumWriter.EngineState(0, null, null));
    assertThat(outcome.sealed()).isTrue();
    assertThat(outcome.scan().verdict()).isEqualTo(ScanVerdict.TORN_TAIL);
    assertThat(scan().verdict()).isEqualTo(ScanVerdict.SOUND);
    assertThat(scan().lastIndex()).isEqualTo(441);
  }

  @Test
  void opensNeverSealedNode() throws IOException {
    TestJournal.write(node);
    ChecksumWriter.prepareForOpen(node);
    assertThat(StoredChecksums.read(node)).isEmpty();
  }
}
