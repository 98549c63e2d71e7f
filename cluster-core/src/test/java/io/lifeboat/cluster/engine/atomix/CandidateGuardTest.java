package io.lifeboat.cluster.engine.atomix;

import static org.assertj.core.api.Assertions.assertThat;

import io.atomix.protocols.raft.cluster.RaftMember;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.model.SwitchName;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class CandidateGuardTest {
  @TempDir Path directory;

  private final LeaderLog leader = new LeaderLog().fill(5);

  @Test
  void unknownCandidateGetsOneVoteIfItsLogIsUpToDate() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(leader.append(0, 5));

      assertThat(follower.grantsVote("n4", 2, 4, 1)).as("behind").isFalse();
      assertThat(follower.grantsVote("n4", 3, 9, 1)).isTrue();
      assertThat(follower.grantsVote("n5", 3, 9, 1)).as("same term").isFalse();
      assertThat(follower.grantsVote("n3", 3, 9, 1)).as("same term, and known").isFalse();
      assertThat(follower.grantsVote("n5", 2, 9, 1)).as("earlier term").isFalse();
    }
  }

  @Test
  void bareEngineRefusesUnknownCandidate() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory, SwitchName.CANDIDATE_GUARD)) {
      follower.accept(leader.append(0, 5));

      assertThat(follower.grantsVote("n4", 2, 9, 1)).isFalse();
    }
  }

  @Test
  void learnerUnawareOfPromotionVotesForInformedCandidate() throws IOException {
    leader.withSelfAs(RaftMember.Type.PROMOTABLE);
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.configure(leader.configuration(6));
      follower.accept(leader.append(0, 3));
      assertThat(follower.report().role()).isEqualTo(Role.PROMOTABLE);

      assertThat(follower.votesFor(2, 5, 1)).isFalse();
      assertThat(follower.votesFor(4, 7, 1)).isTrue();
    }
  }
}
