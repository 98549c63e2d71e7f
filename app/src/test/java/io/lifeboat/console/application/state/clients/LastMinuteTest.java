package io.lifeboat.console.application.state.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastMinuteTest {
  private final Facts facts = Facts.healthy(5).load(10, ClientSamples.SERVED);

  private List<String> words() {
    return LastMinute.of(facts.state()).marks().stream()
        .map(mark -> Messages.strict(Language.ENGLISH).format(mark.label()))
        .toList();
  }

  private void failOver() {
    facts.killed(1).pause(500).elected(2, 2).pause(50).ready(2, 2).pause(50);
    facts.add(new Fact.FirstWriteAcknowledged(NodeId.of(2), 2)).load(5, ClientSamples.SERVED);
  }

  @Test
  void leadersFollowEachOtherWithTheElectionBetween() {
    failOver();

    List<LastMinute.Leader> leaders = LastMinute.of(facts.state()).leaders();

    assertThat(leaders)
        .extracting(LastMinute.Leader::node, LastMinute.Leader::leadsNow)
        .containsExactly(tuple(NodeId.of(1), false), tuple(NodeId.of(2), true));
    assertThat(leaders.getLast().fromMicros() - leaders.getFirst().toMicros())
        .isBetween(500_000L, 510_000L);
  }

  @Test
  void commandAndItsFailoverAreOneMark() {
    facts.requested("c1", new NemesisCommand.KillNode(NodeId.of(1), 0));
    failOver();

    assertThat(words()).containsExactly("Kill n1: n2 served after 0.6 s");
  }

  @Test
  void droppedMessageIsNoCauseOfFailover() {
    facts.requested("c1", new NemesisCommand.KillNode(NodeId.of(1), 0));
    facts.requested("c2", new NemesisCommand.ActOnMessage(7, MessageAction.DROP));
    failOver();

    assertThat(words()).containsExactly("Kill n1: n2 served after 0.6 s");
  }

  @Test
  void failoverOutlastsLaterCommands() {
    facts.requested("c1", new NemesisCommand.KillNode(NodeId.of(1), 0));
    failOver();
    for (int node = 1; node <= 5; node++) {
      facts
          .requested("s" + node, new OperatorCommand.StartNode(NodeId.of(node)))
          .load(1, ClientSamples.SERVED);
    }

    assertThat(words())
        .containsExactly("Kill n1: n2 served after 0.6 s", "Start n5", "Start n4", "Start n3");
  }

  @Test
  void whatIsOlderThanAMinuteIsLeftOut() {
    facts.requested("c1", new NemesisCommand.KillNode(NodeId.of(1), 0));
    failOver();
    facts.load(60, ClientSamples.SERVED);

    assertThat(words()).isEmpty();
    assertThat(LastMinute.of(facts.state()).leaders()).hasSize(1);
  }
}
