package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.protocol.AppendRequest;
import io.atomix.protocols.raft.protocol.AppendResponse;
import io.atomix.protocols.raft.protocol.RaftResponse;
import io.lifeboat.cluster.storage.journal.LogPrefix;
import io.lifeboat.cluster.storage.journal.SnapshotImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Append requests whose previous entry conflicts, or was compacted on either side. */
@Timeout(300)
@Tag("integration")
class AppendGuardTest {
  @TempDir Path directory;
  @TempDir Path other;

  /** The leader of term 2, which has never seen the old leader's entries after index 10. */
  private final LeaderLog leader = new LeaderLog().fill(10).elected(2).fill(420);

  private static void appendUncommitted(LoneFollower follower, long upTo) {
    LeaderLog old = new LeaderLog().fill(10).put("ghost", "never committed").fill(upTo);
    follower.accept(old.request(0, 0, upTo, 10));
    follower.awaitApplied(10);
  }

  @Test
  void heartbeatOfCompactedLeaderCommitsNothing() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      appendUncommitted(follower, 11);

      assertThat(follower.send(leader.appendAfterCompaction(300, 300)).lastLogIndex()).isZero();

      assertThat(follower.report().term()).isEqualTo(2);
      assertThat(follower.report().commitIndex()).isEqualTo(10);
    }
  }

  /** The old entries end before the leader's log, or reach into it by several segments. */
  @ParameterizedTest
  @ValueSource(longs = {11, 300, 301, 310, 600})
  void snapshotReplacesUncommittedEntries(long oldLastIndex) throws IOException {
    SnapshotImage snapshot = LoneFollower.snapshotOf(leader, 400, other);
    try (LoneFollower follower = new LoneFollower(directory)) {
      appendUncommitted(follower, oldLastIndex);

      assertThat(follower.installs(LoneFollower.parts(snapshot, 2))).isTrue();
      follower.accept(leader.appendAfterCompaction(300, 420));

      follower.assertHasKeys(12, 420);
      assertThat(follower.get("ghost")).isNull();
      assertThat(follower.files()).isEqualTo(new LogPrefix(301, 400));
      assertThat(follower.report().lastLogIndex()).isEqualTo(420);
    }
  }

  /** The old entries end before the leader's, or after them. */
  @ParameterizedTest
  @ValueSource(longs = {11, 300, 600})
  void leaderFindsLastCommonEntryInFewRoundTrips(long oldLastIndex) throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      appendUncommitted(follower, oldLastIndex);

      int refusals = 0;
      AppendResponse response = follower.send(leader.append(420, 420));
      while (!response.succeeded()) {
        assertThat(++refusals).isLessThanOrEqualTo(10);
        assertThat(response.lastLogIndex())
            .as("no committed entry is sent again")
            .isGreaterThanOrEqualTo(10);
        response = follower.send(leader.append(response.lastLogIndex(), 420));
      }

      follower.assertHasKeys(12, 420);
      assertThat(follower.get("ghost")).isNull();
      assertThat(follower.report().lastLogIndex()).isEqualTo(420);
    }
  }

  @Test
  void entriesAfterGapAreRefusedWithoutSnapshot() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      appendUncommitted(follower, 11);

      assertThat(follower.send(leader.appendAfterCompaction(300, 420)).status())
          .isEqualTo(RaftResponse.Status.ERROR);

      assertThat(follower.files()).isEqualTo(new LogPrefix(1, 0));
      assertThat(follower.report().commitIndex()).isEqualTo(10);
    }
  }

  @Test
  void followerWithPreviousEntryNeedsNoSnapshot() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.append(0, 300));

      follower.accept(leader.appendAfterCompaction(300, 420));

      follower.assertHasKeys(12, 420);
      assertThat(follower.files()).isEqualTo(new LogPrefix(1, 0));
    }
  }

  /** After a restart the commit index is 0, so the engine would truncate anything. */
  @Test
  void lateDuplicatesRemoveNoAcknowledgedEntry() throws IOException {
    long first;
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.append(0, 300));
      follower.awaitApplied(300);
      first = follower.compact().firstIndex();
      follower.accept(leader.append(300, 420));
    }
    List<AppendRequest> late =
        List.of(
            leader.append(0, 20),
            leader.append(5, 20),
            leader.append(5, first + 5),
            leader.appendAfterCompaction(first - 1, first + 5),
            leader.appendAfterCompaction(350, 360));
    for (AppendRequest request : late) {
      try (LoneFollower follower = new LoneFollower(directory)) {
        follower.accept(request);

        assertThat(follower.report().lastLogIndex()).isEqualTo(420);
        assertThat(follower.files()).isEqualTo(new LogPrefix(first, 300));
      }
    }
  }
}
