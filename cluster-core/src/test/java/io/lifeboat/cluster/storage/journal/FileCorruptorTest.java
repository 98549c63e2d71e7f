package io.lifeboat.cluster.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lifeboat.cluster.model.FilePart;
import io.lifeboat.cluster.model.Finding;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of damage is done as told, can be verified, and is detected. */
class FileCorruptorTest {
  @TempDir Path node;

  @BeforeEach
  void write() throws IOException {
    TestJournal.write(node);
    try (TestJournal journal = new TestJournal(node)) {
      journal.snapshot(400, true);
    }
    Files.writeString(
        node.resolve("n1.vote"), "lifeboat-vote 1\nterm 3\ncandidate n2\ncrc32c d290d7a4\n");
    assertThat(
            ChecksumWriter.storeForStoppedNode(node, new ChecksumWriter.EngineState(0, null, null))
                .scan()
                .findings())
        .isEmpty();
  }

  private Finding detected(Damage damage, FilePart part) throws IOException {
    assertThat(damage.changedBits()).isPositive();
    assertThat(damage.isPresentOnDisk()).isTrue();
    ScanResult result = JournalScanner.scan(node, ScanOptions.forStoppedNode());
    assertThat(result.verdict()).isEqualTo(ScanVerdict.DAMAGED);
    Finding finding = result.findings().getFirst();
    assertThat(finding.part()).isEqualTo(part);
    assertThat(finding.file()).isEqualTo(damage.file().getFileName().toString());
    return finding;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 17})
  void flippedBitsAreDetected(int bits) throws IOException {
    Damage damage = FileCorruptor.flipBits(node, 200, bits, 11);
    assertThat(damage.changedBits()).isEqualTo(bits);
    assertThat(detected(damage, FilePart.JOURNAL).index()).isEqualTo(damage.index());
  }

  @Test
  void sameSeedFlipsSameBits() throws IOException {
    Damage first = FileCorruptor.flipBits(node, 200, 3, 99);
    Damage undone = FileCorruptor.flipBits(node, 200, 3, 99);
    assertThat(undone.offset()).isEqualTo(first.offset());
    assertThat(first.isPresentOnDisk()).isFalse();
  }

  @Test
  void tornTailIsDetected() throws IOException {
    Damage damage = FileCorruptor.tearTail(node, 4);
    assertThat(detected(damage, FilePart.JOURNAL).index()).isEqualTo(442);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 77, 230, 442})
  void zeroedPageIsDetected(long index) throws IOException {
    Damage damage = FileCorruptor.zeroPage(node, index);
    Finding finding = detected(damage, FilePart.JOURNAL);
    assertThat(finding.index()).isEqualTo(damage.index());
    assertThat(damage.length()).isLessThanOrEqualTo(4096);
  }

  @Test
  void sameLengthMisdirectedRecordIsDetectedDespiteValidChecksums() throws IOException {
    Map<Long, RecordLocations.Location> seen = new java.util.HashMap<>();
    for (RecordLocations.Location place : RecordLocations.of(node)) {
      RecordLocations.Location other = seen.putIfAbsent(place.bytes(), place);
      if (other != null) {
        Damage damage = FileCorruptor.misdirectWrite(node, other.index(), place.index());
        Finding finding = detected(damage, FilePart.JOURNAL);
        assertThat(finding.kind()).isEqualTo(FindingKind.CHANGED_SINCE_SEALED);
        return;
      }
    }
    throw new AssertionError("no two records have one length");
  }

  @Test
  void differentLengthMisdirectedRecordIsDetectedAsCorrupt() throws IOException {
    Damage damage = FileCorruptor.misdirectWrite(node, 1, 200);
    assertThat(detected(damage, FilePart.JOURNAL).kind()).isEqualTo(FindingKind.CORRUPT_RECORD);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void snapshotHeaderAndVoteDamageIsDetected(long seed) throws IOException {
    for (FileCorruptor.SnapshotRegion where : FileCorruptor.SnapshotRegion.values()) {
      Damage damage = FileCorruptor.damageSnapshot(node, where, seed);
      assertThat(detected(damage, FilePart.SNAPSHOT).kind()).isEqualTo(FindingKind.BAD_SNAPSHOT);
      FileCorruptor.damageSnapshot(node, where, seed);
    }
    Damage header = FileCorruptor.damageHeader(node, seed);
    assertThat(detected(header, FilePart.JOURNAL).kind()).isEqualTo(FindingKind.BAD_SEGMENT_HEADER);
    FileCorruptor.damageHeader(node, seed);
    Damage vote = damageOwnVote(seed);
    assertThat(detected(vote, FilePart.VOTE).kind()).isEqualTo(FindingKind.BAD_VOTE);
    damageOwnVote(seed);
    Damage engine = FileCorruptor.damageEngineVote(node, seed);
    assertThat(detected(engine, FilePart.VOTE).kind()).isEqualTo(FindingKind.BAD_VOTE);
  }

  @Test
  void corruptsFileMappedByEngine() throws IOException {
    try (TestJournal journal = new TestJournal(node)) {
      assertThat(journal.log().openReader(442).next().index()).isEqualTo(442);
      FileCorruptor.flipBits(node, 442, 1, 1);
      assertThat(journal.log().openReader(442).hasNext()).as("at once").isFalse();
    }
  }

  @Test
  void zeroedPageIsConfirmedAfterEngineAppendsToIt() throws IOException {
    try (TestJournal journal = new TestJournal(node)) {
      Damage damage = FileCorruptor.zeroPage(node, 442);
      journal.put(3, 1, 20, 20);
      assertThat(FileCorruptor.read(damage.file(), damage.offset(), damage.length()))
          .as("the page with the new record")
          .isNotEqualTo(new byte[damage.length()]);
      assertThat(damage.isPresentOnDisk()).isTrue();
    }
  }

  @Test
  void unchangedBytesAreNoDamage() throws IOException {
    Path file = NodeFiles.list(node).promiseFile();
    Damage damage = FileCorruptor.overwrite(file, null, 0, Files.readAllBytes(file));
    assertThat(damage.isPresentOnDisk()).isFalse();
  }

  @Test
  void rejectsMissingRecordAndExcessiveBitCount() {
    assertThatThrownBy(() -> FileCorruptor.flipBits(node, 443, 1, 1))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("443");
    assertThatThrownBy(() -> FileCorruptor.flipBits(node, 1, 100_000, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /** Flips a bit in Lifeboat's own file with the vote. */
  private Damage damageOwnVote(long seed) throws IOException {
    Path file = NodeFiles.list(node).promiseFile();
    return FileCorruptor.flipBits(file, null, 0, (int) Files.size(file), 1, new Random(seed));
  }
}
