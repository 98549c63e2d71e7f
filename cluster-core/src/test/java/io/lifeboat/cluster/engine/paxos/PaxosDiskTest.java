package io.lifeboat.cluster.engine.paxos;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.model.FileDamage;
import io.lifeboat.cluster.model.FindingKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.storage.journal.Damage;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.ScanProgressListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PaxosDiskTest {
  private static final NodeId NODE = NodeId.of(2);
  private static final Decree DECREE = new Decree(5, 6, "put", Bytes.of(new byte[] {1, 2, 3}));
  private static final List<DiskRecord> RECORDS =
      List.of(
          new DiskRecord.Promised(new Ballot(11)),
          new DiskRecord.Voted(1, new Ballot(11), DECREE),
          new DiskRecord.Learned(2, Decree.NOTHING),
          new DiskRecord.DecidedUpTo(2),
          new DiskRecord.Voted(3, new Ballot(22), DECREE));

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void name() {
    file = directory.resolve(PaxosDisk.FILE);
  }

  private PaxosDurableState reopened() throws IOException {
    try (PaxosDisk disk = PaxosDisk.open(directory, NODE, false, true)) {
      return disk.memory();
    }
  }

  private void write(List<DiskRecord> records) throws IOException {
    try (PaxosDisk disk = PaxosDisk.open(directory, NODE, true, false)) {
      disk.append(records);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void recordsAppendedDuringReplacementSurviveWhetherItCompletesOrNot(boolean completes)
      throws IOException {
    Bytes state = Bytes.of(new byte[100_000]);
    try (PaxosDisk disk = PaxosDisk.open(directory, NODE, false, false)) {
      disk.append(RECORDS.subList(0, 4));
      PaxosDisk.Replacement replacement = disk.startReplacement();
      disk.append(RECORDS.subList(4, 5));
      replacement.write(DiskRecords.replay(RECORDS.subList(0, 4)).toCompactedRecords(state));
      disk.append(List.of(new DiskRecord.DecidedUpTo(3)));
      if (completes) {
        replacement.complete();
      }
      disk.append(List.of(new DiskRecord.Promised(new Ballot(33))));
    }

    PaxosDurableState reopened = reopened();
    assertEquals(completes ? new DiskRecord.Checkpoint(2, state) : null, reopened.takeCheckpoint());
    assertEquals(DECREE, reopened.decree(3));
    assertEquals(new Ballot(33), reopened.promisedBallot());
  }

  @Test
  void writtenRecordsSurviveCrash() throws IOException {
    write(RECORDS);
    PaxosDurableState durableState = reopened();
    assertEquals(new Ballot(22), durableState.promisedBallot());
    assertEquals(2, durableState.decidedSlot());
    assertEquals(DECREE, durableState.decree(1));
    assertEquals(Decree.NOTHING, durableState.decree(2));
    assertEquals(new Vote(new Ballot(22), DECREE), durableState.votes().get(3L));
  }

  private ScanResult scan() throws IOException {
    return PaxosScan.of(NODE, directory, ScanOptions.forStoppedNode(), true);
  }

  private void assertRefused(FindingKind kind) throws IOException {
    byte[] before = Files.readAllBytes(file);
    assertEquals(ScanVerdict.DAMAGED, scan().verdict());
    assertEquals(kind, scan().findings().getFirst().kind());
    assertThrows(IOException.class, this::reopened);
    assertArrayEquals(before, Files.readAllBytes(file));
  }

  private void appendBytes(byte[] bytes) throws IOException {
    Files.write(file, bytes, StandardOpenOption.APPEND);
  }

  @Test
  void truncatesTornRecordBeyondMark() throws IOException {
    write(RECORDS.subList(0, 4));
    long before = Files.size(file);
    byte[] next = PaxosFile.encodeRecords(5, RECORDS.subList(4, 5))[0];
    for (int length = 1; length < next.length; length++) {
      for (int size : new int[] {length, next.length, 4_096}) {
        appendBytes(Arrays.copyOf(Arrays.copyOf(next, length), size));
        assertEquals(ScanVerdict.TORN_TAIL, scan().verdict());
        PaxosDurableState durableState = reopened();
        assertEquals(new Ballot(11), durableState.promisedBallot());
        assertTrue(durableState.votes().isEmpty());
        assertEquals(before, Files.size(file));
      }
    }
  }

  @Test
  void toleratesTrailingZeros() throws IOException {
    write(RECORDS);
    appendBytes(new byte[4_096]);
    write(List.of(new DiskRecord.Promised(new Ballot(33))));
    assertEquals(ScanVerdict.SOUND, scan().verdict());
    assertEquals(new Ballot(33), reopened().promisedBallot());
  }

  @Test
  void detectsTruncatedOrZeroedAcknowledgedRecords() throws IOException {
    write(List.of());
    int header = (int) Files.size(file);
    write(RECORDS);
    byte[] whole = Files.readAllBytes(file);
    for (int length = 0; length < whole.length; length++) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertRefused(length < header ? FindingKind.BAD_SEGMENT_HEADER : FindingKind.MISSING_TAIL);
      appendBytes(new byte[whole.length - length]);
      assertThrows(IOException.class, this::reopened, "zeros from " + length);
    }
  }

  @Test
  void detectsStaleFileFromBeforeCompaction() throws IOException {
    write(RECORDS);
    byte[] old = Files.readAllBytes(file);
    compact();
    Files.write(file, old);
    assertRefused(FindingKind.MISSING_TAIL);
  }

  @Test
  void crashBetweenCompactionAndMarkIsHarmless() throws IOException {
    write(RECORDS);
    Path mark = directory.resolve("n2.mark");
    byte[] old = Files.readAllBytes(mark);
    compact();
    Files.write(mark, old);
    assertEquals(ScanVerdict.SOUND, scan().verdict());

    int snapshotEnds = PaxosFile.read(file, ScanProgressListener.NONE).records().getLast().offset();
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), snapshotEnds));
    assertRefused(FindingKind.MISSING_TAIL);
  }

  private void compact() throws IOException {
    try (PaxosDisk disk = PaxosDisk.open(directory, NODE, false, true)) {
      disk.replace(disk.memory().toCompactedRecords(Bytes.of(new byte[] {9})));
    }
  }

  @Test
  void detectsDamagedMark() throws IOException {
    write(RECORDS);
    Files.write(directory.resolve("n2.mark"), new byte[] {1, 2, 3});
    assertRefused(FindingKind.BAD_SEALS);
  }

  @ParameterizedTest
  @EnumSource
  void everyDamageKindIsDetectedAndClearedByWipe(FileDamage kind) throws IOException {
    for (long seed = 1; seed <= 10; seed++) {
      PaxosDisk.wipe(directory, NODE, List.of(NodeId.of(3)));
      assertEquals(
          new DiskRecord.Wiped(reopened().incarnation(), List.of(NodeId.of(3))),
          reopened().pendingWipe());
      write(RECORDS);
      compact();

      Damage damage =
          PaxosCorruptor.corrupt(directory, new DamageFiles(NODE, kind, 0, 1, false), 3, seed);

      assertTrue(damage.changedBits() > 0 && damage.isPresentOnDisk(), "seed " + seed);
      assertEquals(ScanVerdict.DAMAGED, scan().verdict(), "seed " + seed);
      assertEquals(
          ScanVerdict.DAMAGED,
          PaxosScan.of(NODE, directory, ScanOptions.running(Long.MAX_VALUE), true).verdict());
    }
  }

  @Test
  void corruptorReportsMissingSnapshot() throws IOException {
    write(RECORDS);
    DamageFiles command = new DamageFiles(NODE, FileDamage.CORRUPT_SNAPSHOT, 0, 1, false);
    assertEquals(
        Explanation.PAXOS_NO_SNAPSHOT.of().toString(),
        assertThrows(IOException.class, () -> PaxosCorruptor.corrupt(directory, command, 0, 1))
            .getMessage());
  }

  @Test
  void truncatesAtDamageWhenScanIsSkipped() throws IOException {
    write(RECORDS);
    PaxosCorruptor.corrupt(
        directory, new DamageFiles(NODE, FileDamage.FLIP_BITS, 2, 1, false), 0, 1);
    assertEquals(2, scan().findings().getFirst().hidden());

    PaxosDisk.truncateAtDamage(directory, NODE);

    assertEquals(new Ballot(11), reopened().promisedBallot());
    assertEquals(Set.of(1L), reopened().votes().keySet());
  }

  @Test
  void scanIgnoresPartialRecordOnRunningNode() throws IOException {
    write(RECORDS);
    appendBytes(Arrays.copyOf(PaxosFile.encodeRecords(6, RECORDS)[0], 25));
    assertEquals(
        ScanVerdict.SOUND,
        PaxosScan.of(NODE, directory, ScanOptions.running(Long.MAX_VALUE), true).verdict());
  }

  /** The records in the format that has no numbers and no mark. */
  private static byte[] firstFormat() {
    ByteBuffer bytes = ByteBuffer.allocate(1_024);
    bytes.put("LBPAXOS1".getBytes(StandardCharsets.US_ASCII)).putLong(NODE.number());
    for (DiskRecord each : RECORDS) {
      byte[] content = PaxosCodec.write(each);
      byte[] header = ByteBuffer.allocate(8).putInt(content.length).putInt(crc(content)).array();
      bytes.put(header).putInt(crc(header)).put(content);
    }
    return Arrays.copyOf(bytes.array(), bytes.position());
  }

  private static int crc(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  @Test
  void opensLegacyFormatAndAddsMark() throws IOException {
    Files.write(file, firstFormat());
    appendBytes(new byte[100]);
    assertFalse(scan().sealed());

    assertEquals(new Vote(new Ballot(22), DECREE), reopened().votes().get(3L));

    assertTrue(scan().sealed());
    assertEquals(RECORDS, PaxosFile.read(file, ScanProgressListener.NONE).readableRecords());
  }

  @Test
  void rejectsTruncatedRecordWithoutMark() throws IOException {
    Files.write(file, Arrays.copyOf(firstFormat(), firstFormat().length - 1));
    assertRefused(FindingKind.MISSING_TAIL);
  }

  @Test
  void detectsEveryChangedByte() throws IOException {
    write(RECORDS);
    byte[] whole = Files.readAllBytes(file);
    for (int at = 0; at < whole.length; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= 4;
      Files.write(file, changed);
      assertThrows(IOException.class, this::reopened, "byte " + at);
    }
  }

  @Test
  void compactionPreservesState() throws IOException {
    Bytes state = Bytes.of(new byte[] {9});
    try (PaxosDisk disk = PaxosDisk.open(directory, NODE, false, false)) {
      disk.append(RECORDS);
      PaxosDurableState durableState = DiskRecords.replay(RECORDS);
      disk.replace(durableState.toCompactedRecords(state));
      disk.append(List.of(new DiskRecord.DecidedUpTo(3)));
    }
    PaxosDurableState durableState = reopened();
    assertEquals(new Ballot(22), durableState.promisedBallot());
    assertEquals(3, durableState.decidedSlot());
    assertNull(durableState.decree(1));
    assertEquals(DECREE, durableState.decree(3));
    assertEquals(new DiskRecord.Checkpoint(2, state), durableState.takeCheckpoint());
  }

  @Test
  void nodeWithLostVotesRefusesToStart() throws IOException {
    assertThrows(IOException.class, this::reopened);
    write(RECORDS);
    assertThrows(
        IOException.class, () -> PaxosDisk.open(directory, NodeId.of(3), false, true).close());
  }
}
