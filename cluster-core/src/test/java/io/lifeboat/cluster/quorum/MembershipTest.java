package io.lifeboat.cluster.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MembershipTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final NodeId N2 = NodeId.of(2);
  private static final NodeId N3 = NodeId.of(3);
  private static final MemberConfiguration THREE = MemberConfiguration.initial(List.of(N1, N2, N3));
  private static final Membership SETTLED = Membership.of(THREE);

  private static MemberConfiguration only(NodeId voter, long index) {
    return new MemberConfiguration(index, MemberConfiguration.initial(List.of(voter)).members());
  }

  @Test
  void leadersConfigurationAppliesBeforeItIsCommitted() {
    Membership appended =
        SETTLED.withReport(N1, only(N1, 7)).resolve(N1, Set.of(N1, N2, N3), Set.of());

    assertThat(appended.voters()).containsExactly(N1);
    assertThat(appended.currentFrom()).isEqualTo(N1);
    assertThat(appended.withCommit(N1, 6).isChanging()).isTrue();
    assertThat(appended.withCommit(N1, 7).isChanging()).isFalse();
    assertThat(appended.resolve(null, Set.of(N1, N2, N3), Set.of()).current()).isEqualTo(THREE);
  }

  @Test
  void olderConfigurationNeverReplacesCommittedOne() {
    Membership committed = Membership.of(only(N1, 7)).withReport(N2, only(N2, 3));

    assertThat(committed.withCommit(N2, 9).committed()).isEqualTo(only(N1, 7));
    assertThat(committed.resolve(null, Set.of(N2), Set.of()).voters()).containsExactly(N1);
  }

  @Test
  void withoutQuorumConfigurationThatCanElectApplies() {
    MemberConfiguration two =
        new MemberConfiguration(7, MemberConfiguration.initial(List.of(N2, N3)).members());
    Membership behind = Membership.of(only(N1, 3)).withReport(N2, two);

    assertThat(behind.resolve(null, Set.of(N2, N3), Set.of()).voters()).containsExactly(N1);
    assertThat(behind.withReport(N3, two).resolve(null, Set.of(N2, N3), Set.of()).voters())
        .containsExactly(N2, N3);
  }

  @Test
  void learnerIsMemberButNoVoter() {
    Membership growing =
        Membership.of(
            new MemberConfiguration(
                7,
                List.of(new Member(N1, MemberType.VOTER), new Member(N2, MemberType.PROMOTABLE))));

    assertThat(growing.all()).containsExactly(N1, N2);
    assertThat(growing.voters()).containsExactly(N1);
    assertThat(growing.learners()).containsExactly(N2);
    assertThat(List.of(N2, N3)).filteredOn(growing::isMember).containsExactly(N2);
    assertThat(growing.isChanging()).isTrue();
  }
}
