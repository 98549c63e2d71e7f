package io.lifeboat.console.ui.dock.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.DamageRun;
import io.lifeboat.console.application.state.Facts;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EventGroupTest {
  private static Facts failover() {
    return Facts.healthy(5)
        .pause(10_000)
        .requested("c1", new NemesisCommand.KillNode(NodeId.of(1), 0))
        .killed(1)
        .pause(600)
        .elected(2, 2)
        .ready(2, 2);
  }

  @Test
  void summarizesFailoverByCauseAndResult() {
    List<ClusterEvent> all = failover().state().events();
    List<EventGroup> groups = EventGroup.of(all);

    assertThat(groups).hasSize(2).flatMap(EventGroup::events).isEqualTo(all);
    assertThat(groups.getLast().summary())
        .extracting(event -> event.title().key())
        .containsExactly(FactsMsg.NODE_KILLED_LEADER, FactsMsg.LEADER_ELECTED);
    assertThat(groups.getLast().severity()).isEqualTo(ClusterEvent.Severity.ABNORMAL);
  }

  @Test
  void operatorsCommandLeadsItsGroupThoughOldDamageIsFound() {
    Facts facts =
        failover()
            .requested("c2", new OperatorCommand.StartNode(NodeId.of(1)))
            .fault("f1", FaultKind.KILL, 1, FaultPhase.COMPLETED, null)
            .add(DamageRun.differ(30, List.of(NodeId.of(3))));

    assertThat(EventGroup.of(facts.state().events()).getLast().summary())
        .extracting(event -> event.title().key())
        .containsExactly(FactsMsg.COMMAND_REQUESTED);
  }

  @Test
  void summaryDropsAsidesButNoPartOfKey() {
    assertThat(EventGroup.withoutAsides("“a (f1)” or b (eu) has changed (CRC32C 01d3), in n2（f2）."))
        .isEqualTo("“a (f1)” or b (eu) has changed, in n2.");
  }

  @Test
  void keepsNextCommandOutsideGroup() {
    Facts facts = failover().requested("c2", new OperatorCommand.StartNode(NodeId.of(1)));

    assertThat(EventRow.foldedRows(EventGroup.of(facts.state().events()), Set.of()))
        .last()
        .isInstanceOf(EventRow.Single.class);
  }
}
