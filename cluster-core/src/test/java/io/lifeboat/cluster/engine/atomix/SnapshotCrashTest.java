package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.storage.journal.ChecksumWriter;
import io.lifeboat.cluster.storage.journal.JournalScanner;
import io.lifeboat.cluster.storage.journal.LogPrefix;
import io.lifeboat.cluster.storage.journal.NodeScanner;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import io.lifeboat.cluster.storage.journal.SegmentFile;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A kill at every stage of taking and of installing a snapshot. The files that each kill leaves are
 * built from those of a real node before and after, one file operation at a time. A node then
 * starts from each of them. {@code CompactionKillsTest} kills real processes.
 */
@Timeout(300)
@Tag("integration")
class SnapshotCrashTest {
  @TempDir Path root;

  private final LeaderLog leader = new LeaderLog().fill(810);
  private final List<Path> stages = new ArrayList<>();

  @Test
  void killAtEveryStageOfCompactionLosesNothing() throws IOException {
    Path after = nodeWithSnapshotAndLogUpTo400();
    stages.add(copy(after));
    try (LoneFollower follower = new LoneFollower(after)) {
      follower.accept(leader.append(400, 400));
      follower.awaitApplied(400);
      follower.compact();
    }
    replaceSnapshot(after, 400);
    deleteSegmentsBefore(LogPrefix.read(after).firstIndex());

    assertThat(stages).hasSizeGreaterThan(7);
    assertThat(dataFiles(stages.getLast())).isEqualTo(dataFiles(after));
    leader.elected(9);
    for (Path stage : stages) {
      start(stage).close(); // A second kill, before the node has heard of a leader.
      try (LoneFollower follower = start(stage)) {
        storeChecksums(stage, follower.report().commitIndex());
        assertThat(follower.votesFor(2, 399, 1)).as("lacks an acknowledged entry").isFalse();
        follower.accept(leader.append(400, 410));
        follower.assertHasKeys(3, 410);
      }
      assertThat(dataFiles(stage)).filteredOn(name -> name.contains("snapshot")).hasSize(1);
    }
  }

  @Test
  void killAtEveryStageOfInstallationLosesNothing() throws IOException {
    SnapshotImage snapshot = LoneFollower.snapshotOf(leader, 800, root.resolve("leader"));
    Path after = nodeWithSnapshotAndLogUpTo400();
    stages.add(copy(after));
    try (LoneFollower follower = new LoneFollower(after)) {
      assertThat(follower.installs(LoneFollower.parts(snapshot, 1))).isTrue();
      follower.accept(leader.appendAfterCompaction(700, 701));
    }
    replaceSnapshot(after, 800);
    deleteSegmentsBefore(701);
    for (int size : List.of(0, 64 * 1024)) {
      Files.write(nextStage().resolve("n2-1.log"), new byte[size]);
    }
    Files.write(nextStage().resolve("n2-1.log"), withoutEntries(after.resolve("n2-1.log")));

    assertThat(dataFiles(stages.getLast())).isEqualTo(dataFiles(after));
    leader.elected(9);
    for (Path stage : stages) {
      start(stage).close(); // A second kill, before the node has heard of a leader.
      try (LoneFollower follower = start(stage)) {
        storeChecksums(stage, follower.report().commitIndex());
        assertThat(follower.votesFor(2, 399, 1)).as("lacks an acknowledged entry").isFalse();
        assertThat(follower.installs(LoneFollower.parts(snapshot, 9))).isTrue();
        follower.accept(leader.appendAfterCompaction(700, 810));
        follower.assertHasKeys(3, 810);
      }
    }
  }

  /** Each log that follows an installation starts with the same file name. */
  @Test
  void killBetweenTwoLogsOfSecondInstallationIsNoDamage() throws IOException {
    SnapshotImage first = LoneFollower.snapshotOf(leader, 400, root.resolve("first"));
    SnapshotImage second = LoneFollower.snapshotOf(leader, 800, root.resolve("second"));
    Path directory = root.resolve("node");
    try (LoneFollower follower = new LoneFollower(directory)) {
      assertThat(follower.installs(LoneFollower.parts(first, 1))).isTrue();
      follower.accept(leader.appendAfterCompaction(390, 410));
      storeChecksums(directory, 410);
      assertThat(follower.installs(LoneFollower.parts(second, 1))).isTrue();
    }
    stages.add(directory);
    deleteSegmentsBefore(701);

    try (LoneFollower follower = start(stages.getLast())) {
      storeChecksums(stages.getLast(), follower.report().commitIndex());
      follower.accept(leader.appendAfterCompaction(700, 810));
      follower.assertHasKeys(3, 810);
    }
    assertThat(scan(stages.getLast()).findings()).isEmpty();
  }

  @Test
  void detectsDeletedLogThatNoSnapshotCoversEvenAfterUncheckedStart() throws IOException {
    stages.add(nodeWithSnapshotAndLogUpTo400());
    deleteSegmentsBefore(401);

    startWithoutScan(stages.getLast()).close();

    assertThat(JournalScanner.scan(stages.getLast(), ScanOptions.forStoppedNode()).verdict())
        .isEqualTo(ScanVerdict.DAMAGED);
  }

  @Test
  void killBeforeFirstEntryOfSegmentLosesNothing() throws IOException {
    Path directory = nodeWithSnapshotAndLogUpTo400();
    SegmentFile.Name last = SegmentFile.list(directory).getLast();
    Files.write(last.file(), withoutEntries(last.file()));
    long lastIndex = last.firstIndex() - 1;

    try (LoneFollower follower = new LoneFollower(directory)) {
      assertThat(follower.votesFor(2, lastIndex - 1, 1)).isFalse();
      assertThat(follower.votesFor(4, lastIndex, 1)).isTrue();
      follower.accept(leader.elected(9).append(lastIndex, 410));
      follower.assertHasKeys(3, 410);
    }
  }

  @Test
  void detectsSegmentsDeletedBeforeSnapshotCompletes() throws IOException {
    stages.add(nodeWithSnapshotAndLogUpTo400());
    deleteSegmentsBefore(300);

    assertThat(scan(stages.getLast()).verdict()).isEqualTo(ScanVerdict.DAMAGED);
  }

  private Path nodeWithSnapshotAndLogUpTo400() throws IOException {
    Path directory = root.resolve("node");
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.append(0, 120));
      follower.awaitApplied(120);
      assertThat(follower.compact().snapshotIndex()).isEqualTo(120);
      follower.accept(leader.append(120, 400));
    }
    storeChecksums(directory, 400);
    return directory;
  }

  /** As a background scan does, which must find nothing. */
  private static void storeChecksums(Path directory, long committed) throws IOException {
    ChecksumWriter.Outcome outcome =
        ChecksumWriter.storeForRunningNode(
            directory,
            new ChecksumWriter.EngineState(committed, null, null),
            ScanOptions.running(committed),
            ChecksumWriter.Write::run);
    assertThat(outcome.scan().findings()).as("%s", dataFiles(directory)).isEmpty();
    assertThat(outcome.sealed()).isTrue();
  }

  private void replaceSnapshot(Path after, long index) throws IOException {
    String name = "n2-" + index + ".snapshot";
    byte[] bytes = Files.readAllBytes(after.resolve(name));
    for (int written : List.of(0, bytes.length / 2, bytes.length)) {
      Files.write(nextStage().resolve(name + ".next"), Arrays.copyOf(bytes, written));
    }
    Path renamed = nextStage();
    Files.move(renamed.resolve(name + ".next"), renamed.resolve(name));
    Files.delete(nextStage().resolve("n2-120.snapshot"));
  }

  private void deleteSegmentsBefore(long index) throws IOException {
    for (SegmentFile.Name segment : SegmentFile.list(stages.getLast())) {
      if (segment.firstIndex() < index) {
        Files.delete(nextStage().resolve(segment.file().getFileName()));
      }
    }
  }

  private static byte[] withoutEntries(Path segment) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, 64, bytes.length, (byte) 0);
    return bytes;
  }

  private Path nextStage() throws IOException {
    stages.add(copy(stages.getLast()));
    return stages.getLast();
  }

  private Path copy(Path directory) throws IOException {
    Path copy = Files.createDirectory(root.resolve("stage-" + stages.size()));
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(file.getFileName()));
      }
    }
    return copy;
  }

  private static List<String> dataFiles(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.startsWith("n2-"))
          .sorted()
          .toList();
    }
  }

  private static ScanResult scan(Path stage) throws IOException {
    return NodeScanner.scanBeforeStart(
        LoneFollower.NODE, stage, ScanOptions.forStoppedNode(), true);
  }

  private static LoneFollower start(Path stage) throws IOException {
    assertThat(scan(stage).findings()).as("%s", dataFiles(stage)).isEmpty();
    return startWithoutScan(stage);
  }

  private static LoneFollower startWithoutScan(Path stage) throws IOException {
    new AtomixFiles().prepare(LoneFollower.NODE, stage, LoneFollower.CONFIG, false);
    return new LoneFollower(stage);
  }
}
