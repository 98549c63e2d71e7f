package io.lifeboat.console.application.state.narration;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Member;
import io.lifeboat.cluster.model.MemberType;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class MembershipEventsTest {
  private static final Member FIRST = new Member(NodeId.of(1), MemberType.VOTER);
  private static final Member SECOND = new Member(NodeId.of(2), MemberType.VOTER);
  private static final Member THIRD = new Member(NodeId.of(3), MemberType.PROMOTABLE);

  @Test
  void restartedNodeDoesNotAnnounceTheConfigurationThatItHad() {
    Fact initial = new Fact.ConfigurationChanged(FIRST.node(), 0, 0, List.of(FIRST, SECOND));
    Facts facts = Facts.healthy(2).add(initial).killed(1).pause(60_000);

    assertThat(facts.add(initial).state().events())
        .filteredOn(event -> event.title().key() == FactsMsg.CONFIGURATION_FIRST)
        .hasSize(1);
  }

  @Test
  void joiningNodeAnnouncesOnlyItsOwnJoin() {
    List<Member> joined = List.of(FIRST, SECOND, THIRD);
    Facts facts =
        Facts.healthy(2)
            .add(new Fact.ConfigurationChanged(FIRST.node(), 10, 1, List.of(FIRST, SECOND)))
            .pause(60_000)
            .add(new Fact.ConfigurationChanged(FIRST.node(), 50, 1, joined));
    int before = facts.state().events().size();

    facts
        .add(new Fact.ConfigurationChanged(THIRD.node(), 0, 0, List.of(FIRST)))
        .add(new Fact.ConfigurationChanged(THIRD.node(), 10, 1, List.of(FIRST, SECOND)))
        .add(new Fact.ConfigurationChanged(THIRD.node(), 50, 1, joined));

    List<ClusterEvent> events = facts.state().events();
    assertThat(events).hasSize(before);
    assertThat(Messages.strict(Language.ENGLISH).format(events.getLast().title()))
        .isEqualTo(
            "n1 and n3 adopt a membership change: n3 joins and does not vote yet (index 50).");
  }
}
