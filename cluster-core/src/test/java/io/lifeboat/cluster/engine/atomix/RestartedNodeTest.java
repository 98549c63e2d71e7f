package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ScanResult;
import io.lifeboat.cluster.model.ScanVerdict;
import io.lifeboat.cluster.storage.journal.AcknowledgedState;
import io.lifeboat.cluster.storage.journal.NodeScanner;
import io.lifeboat.cluster.storage.journal.RecordAccess;
import io.lifeboat.cluster.storage.journal.ScanOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node finds in its files after a kill, before it hears from a leader. */
@Timeout(300)
@Tag("integration")
class RestartedNodeTest {
  @TempDir Path directory;
  private final LeaderLog leader = new LeaderLog().fill(200);

  /** The file has term 5. A vote is 3, or 0 for none. */
  @ParameterizedTest
  @CsvSource({
    "0, 4, 0, true, SOUND",
    "0, 4, 3, true, SOUND",
    "0, 5, 0, true, SOUND",
    "3, 5, 0, true, SOUND",
    "0, 4, 0, false, DAMAGED",
    "3, 5, 0, false, DAMAGED",
    "0, 6, 0, true, DAMAGED",
    "3, 4, 0, true, DAMAGED",
    "3, 5, 1, true, DAMAGED"
  })
  void fileMayBeOneAnnouncedWriteAheadOfMark(
      int vote, long markedTerm, int markedVote, boolean announced, ScanVerdict verdict)
      throws IOException {
    try (LoneFollower node = new LoneFollower(directory)) {
      node.accept(leader.append(0, 10));
      assertThat(node.grantsVote("n3", 5, vote == 0 ? 1 : 10, 1)).isEqualTo(vote != 0);
      assertThat(scan().findings()).isEmpty();
    }
    try (AcknowledgedState acknowledged = AcknowledgedState.open(LoneFollower.NODE, directory)) {
      acknowledged.recordTermAndVote(markedTerm, markedVote == 0 ? null : NodeId.of(markedVote));
      if (announced) {
        acknowledged.beginTermChange();
      }
    }

    assertThat(scan().verdict()).isEqualTo(verdict);
  }

  @Test
  void engineReadsConfigurationsOfEverySize() throws IOException {
    for (int size = 3; size <= 9; size++) {
      String[] voters =
          IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toArray(String[]::new);
      try (LoneFollower node = new LoneFollower(directory)) {
        leader.voters(voters);
        node.configure(leader.configuration((int) leader.last()));
      }
      try (LoneFollower node = new LoneFollower(directory)) {
        assertThat(node.members()).containsExactlyInAnyOrder(voters);
      }
    }
  }

  @Test
  void startsAfterKillDuringItsFirstWrites() throws IOException {
    Files.createFile(directory.resolve(".n2.lock"));
    byte[] mark = new byte[128];
    Arrays.fill(mark, 100, 128, (byte) 1);
    Files.write(directory.resolve("n2.mark"), mark);

    assertThat(AcknowledgedState.read(LoneFollower.NODE, directory)).isEmpty();
    try (LoneFollower node = new LoneFollower(directory)) {
      node.accept(leader.append(0, 10));
    }
  }

  @Test
  void appliesOnlyWhatItKnewToBeCommitted() throws IOException {
    try (LoneFollower node = new LoneFollower(directory)) {
      node.accept(leader.request(0, 0, 20, 10));
    }
    try (LoneFollower node = new LoneFollower(directory)) {
      node.assertHasKeys(3, 10);
      assertThat(node.report().commitIndex()).isEqualTo(10);
    }
  }

  @Test
  void appliesNothingIfLogHasAnotherEntryAtCommitIndex() throws IOException {
    try (LoneFollower node = new LoneFollower(directory)) {
      node.accept(leader.append(0, 10));
    }
    try (AcknowledgedState acknowledged = AcknowledgedState.open(LoneFollower.NODE, directory)) {
      acknowledged.recordCommit(new AcknowledgedState.Commit(10, 2));
    }
    try (LoneFollower node = new LoneFollower(directory)) {
      assertThat(node.report().commitIndex()).isZero();
    }
  }

  @Test
  void installsSnapshotThatNoEntryFollows() throws IOException {
    LoneFollower.snapshotOf(leader, 190, directory);
    try (LoneFollower node = new LoneFollower(directory)) {
      Awaitility.await().until(() -> LeaderLog.value(190).equals(node.get("k190")));
      node.accept(leader.append(190, 200));
      node.assertHasKeys(3, 200);
    }
  }

  @Test
  void damagedHeaderMisleadsNeitherTruncationNorInspection() throws IOException {
    try (LoneFollower node = new LoneFollower(directory)) {
      node.accept(leader.request(0, 0, 20, 10));
      RecordAccess.write(directory.resolve("n2-1.log"), 12, ByteBuffer.allocate(8).putLong(0, 5));

      node.accept(new LeaderLog().fill(10).elected(2).fill(15).append(10, 15));

      assertThat(node.node.readLog(1, 20).join()).hasSize(15);
    }
  }

  private ScanResult scan() throws IOException {
    return NodeScanner.scanBeforeStart(
        LoneFollower.NODE, directory, ScanOptions.forStoppedNode(), true);
  }
}
