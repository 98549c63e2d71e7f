package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.protocol.InstallRequest;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class SnapshotReceiverTest {
  @TempDir Path directory;
  @TempDir Path other;

  private final LeaderLog leader = new LeaderLog().elected(2).fill(210);
  private SnapshotImage snapshot;

  @BeforeEach
  void takeSnapshot() throws IOException {
    snapshot = LoneFollower.snapshotOf(leader, 200, other);
  }

  @Test
  void flippedBitInAnyPartIsRejected() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      int count = LoneFollower.parts(snapshot, 2).size();
      assertThat(count).isGreaterThan(2);
      for (int damaged = 0; damaged < count; damaged++) {
        List<InstallRequest> parts = LoneFollower.parts(snapshot, 2);
        parts.get(damaged).data()[7] ^= 4;

        assertThat(follower.installs(parts)).as("part %d", damaged).isFalse();
        assertThat(follower.files().snapshotIndex()).isZero();
      }

      assertThat(follower.installs(LoneFollower.parts(snapshot, 2))).isTrue();
      follower.accept(leader.appendAfterCompaction(200, 210));
      follower.assertHasKeys(4, 210);
    }
  }

  @Test
  void entriesThatSnapshotReplacedAreNotReportedAsCommitted() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(new LeaderLog().fill(200).request(0, 0, 200, 2));
      assertThat(follower.installs(LoneFollower.parts(snapshot, 2))).isTrue();

      follower.accept(leader.appendAfterCompaction(135, 210));

      follower.assertHasKeys(4, 210);
      assertThat(follower.reported(Fact.LogBlock.class)).noneMatch(block -> block.term() == 1);
    }
  }

  @Test
  void duplicatePartsAreIgnored() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      for (InstallRequest request : LoneFollower.parts(snapshot, 2)) {
        assertThat(follower.installs(List.of(request, request))).isTrue();
      }

      assertThat(follower.snapshot().content()).isEqualTo(snapshot.content());
    }
  }

  @Test
  void lastPartThatIsRepeatedDuringTheSaveIsAccepted() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      List<InstallRequest> parts = LoneFollower.parts(snapshot, 2);
      assertThat(follower.installs(parts.subList(0, parts.size() - 1))).isTrue();

      assertThat(follower.installsAtOnce(Collections.nCopies(5, parts.getLast()))).isTrue();
    }
  }

  @Test
  void partsFromDifferentLeadersAreNotMerged() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      List<InstallRequest> ofNext = LoneFollower.parts(snapshot, 3);
      assertThat(follower.installs(LoneFollower.parts(snapshot, 2).subList(0, 1))).isTrue();

      assertThat(follower.installs(ofNext.subList(1, 2))).isFalse();
      assertThat(follower.installs(LoneFollower.parts(snapshot, 2))).as("deposed").isFalse();
      assertThat(follower.installs(ofNext)).isTrue();
    }
  }

  @Test
  void deniesVoteToCandidateBehindSnapshot() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      assertThat(follower.installs(LoneFollower.parts(snapshot, 2))).isTrue();
      assertThat(follower.report().lastLogIndex()).isZero();

      assertThat(follower.votesFor(3, 199, 2)).as("too short").isFalse();
      assertThat(follower.votesFor(5, 250, 1)).as("of an older term").isFalse();
      assertThat(follower.votesFor(7, 200, 2)).isTrue();
    }
  }

  /** This is the order in which the bare engine loses its snapshot: {@link EngineSnapshotTest}. */
  @Test
  void ownSnapshotWithSameIndexKeepsFile() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.append(0, 200));
      follower.awaitApplied(200);
      assertThat(follower.installs(LoneFollower.parts(snapshot, 2))).isTrue();

      assertThat(follower.compact().firstIndex()).isGreaterThan(1);

      assertThat(follower.files().isMissing()).isFalse();
      follower.accept(leader.append(200, 210));
      follower.assertHasKeys(4, 210);
    }
  }
}
