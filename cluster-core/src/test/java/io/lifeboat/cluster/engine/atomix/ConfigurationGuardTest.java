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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class ConfigurationGuardTest {
  @TempDir Path directory;

  /** Index 6 removes n3. */
  private final LeaderLog first = new LeaderLog().fill(5).voters("n1", "n2");

  /** Index 6 is the first entry of term 2. */
  private final LeaderLog second = new LeaderLog().fill(5).elected(2).fill(8);

  @Test
  void configurationIsRolledBackWithItsEntry() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(first.request(0, 0, 6, 5));
      assertThat(follower.members()).containsExactly("n1", "n2");

      follower.accept(second.append(5, 8));

      assertThat(follower.members()).containsExactly("n1", "n2", "n3");
      assertThat(stored().members()).hasSize(3);
    }
  }

  @Test
  void bareEngineKeepsConfigurationThatWasNeverCommitted() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory, SwitchName.CONFIGURATION_GUARD)) {
      follower.accept(first.request(0, 0, 5, 5));
      follower.configure(first.configuration(6));

      follower.accept(second.append(5, 8));

      assertThat(follower.members()).containsExactly("n1", "n2");
      assertThat(stored().members()).hasSize(2);
    }
  }

  @Test
  void uncommittedConfigurationSurvivesRestartThenRollsBack() throws IOException {
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(first.request(0, 0, 6, 5));
    }
    try (LoneFollower follower = new LoneFollower(directory)) {
      assertThat(follower.members()).containsExactly("n1", "n2");

      follower.accept(second.append(5, 8));

      assertThat(follower.members()).containsExactly("n1", "n2", "n3");
    }
  }

  @Test
  void conflictingConfigurationAtSameIndexReplacesExisting() throws IOException {
    LeaderLog other = new LeaderLog().fill(4).elected(2).voters("n1", "n2", "n3", "n4");
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(first.request(0, 0, 6, 4));

      follower.accept(other.append(4, 6));

      assertThat(follower.members()).containsExactly("n1", "n2", "n3", "n4");
    }
  }

  @Test
  void storesCommittedConfigurationWhileNewerIsPending() throws IOException {
    first.voters("n1", "n2", "n4");
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(first.request(0, 0, 7, 6));

      assertThat(follower.members()).containsExactly("n1", "n2", "n4");
      assertThat(stored().index()).isEqualTo(6);
    }
  }

  @Test
  void olderEntriesDoNotReplaceCommittedConfiguration() throws IOException {
    first.voters("n1", "n2", "n4");
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.configure(first.configuration(7));

      follower.accept(first.append(0, 6));

      assertThat(follower.members()).containsExactly("n1", "n2", "n4");
    }
  }

  @Test
  void voterRevertsToLearnerOnPromotionRollback() throws IOException {
    LeaderLog promoting = new LeaderLog().withSelfAs(RaftMember.Type.PROMOTABLE);
    promoting.withSelfAs(RaftMember.Type.ACTIVE);
    LeaderLog next = new LeaderLog().withSelfAs(RaftMember.Type.PROMOTABLE).elected(2);
    try (LoneFollower follower = new LoneFollower(directory)) {
      follower.accept(promoting.request(0, 0, 4, 2));
      assertThat(follower.report().role()).isEqualTo(Role.FOLLOWER);

      follower.accept(next.append(3, 4));

      assertThat(follower.report().role()).isEqualTo(Role.PROMOTABLE);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, FOLLOWER", "false, LEADER"})
  void staleLeaderStepsDownOnLaterTermConfiguration(boolean guarded, Role role) throws IOException {
    SwitchName[] off =
        guarded ? new SwitchName[0] : new SwitchName[] {SwitchName.CONFIGURATION_GUARD};
    LeaderLog alone = new LeaderLog().voters("n2");
    try (LoneFollower node = new LoneFollower(directory, off)) {
      node.configure(alone.configuration(3));
      node.node.startElection().join();
      assertThat(node.report().role()).isEqualTo(Role.LEADER);

      node.configure(alone.elected(9).configuration(3));

      assertThat(node.report().role()).isEqualTo(role);
      assertThat(node.report().term()).isEqualTo(9);
    }
  }

  private StoredConfiguration stored() throws IOException {
    return StoredConfiguration.read(LoneFollower.NODE, directory).orElseThrow();
  }
}
