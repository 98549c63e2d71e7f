package io.lifeboat.console.application.state.headline;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.HeadlineMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A partition separates the leader n1 and n2 from n3 and n4 while n2 leaves or joins the voters.
 */
class UnfinishedChangeHeadlineTest {
  private static final NodeId N1 = NodeId.of(1);
  private static final List<Member> ALL = voters(1, 2, 3, 4);
  private static final List<Member> WITHOUT_N2 = voters(1, 3, 4);

  private final Facts facts = Facts.healthy(4);

  @Test
  void removalKnownOnlyToLostLeaderLeavesNoQuorum() {
    partition();
    report(11, WITHOUT_N2, 1);
    stepDown();

    assertEffect(Text.of(HeadlineMsg.NO_QUORUM, 2, 4, 3));
  }

  @Test
  void uncommittedRemovalLetsItsHoldersElect() {
    report(11, WITHOUT_N2, 1, 3, 4);
    partition();
    stepDown();

    assertEffect(Text.of(HeadlineMsg.ELECTING));
  }

  @Test
  void promotionByCutOffLeaderLetsOthersElect() {
    report(11, WITHOUT_N2, 1, 2, 3, 4);
    facts.levels(1, 1, 1, 11);
    partition();
    report(12, ALL, 1, 2);

    assertEffect(Text.of(HeadlineMsg.ELECTING));
  }

  private void assertEffect(Text expected) {
    assertThat(ServiceHeadline.describeMissingLeader(facts.state())).contains(expected);
    assertThat(SentenceCheck.after(facts.records()).untrue()).isEmpty();
  }

  private void partition() {
    for (int near = 1; near <= 2; near++) {
      facts.cut(NodeId.of(near), NodeId.of(3)).cut(NodeId.of(near), NodeId.of(4));
    }
  }

  private void report(long index, List<Member> members, int... nodes) {
    for (int node : nodes) {
      facts.add(new Fact.ConfigurationChanged(NodeId.of(node), index, 1, members));
    }
  }

  private void stepDown() {
    facts.add(new Fact.RoleChanged(N1, Role.FOLLOWER, 1)).add(new Fact.SteppedDown(N1, 1));
  }

  private static List<Member> voters(int... numbers) {
    return IntStream.of(numbers)
        .mapToObj(number -> new Member(NodeId.of(number), MemberType.VOTER))
        .toList();
  }
}
