package io.lifeboat.console.ui.kit.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.OperatorCommand.AddNode;
import io.lifeboat.cluster.command.OperatorCommand.StartNode;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.FakeCluster;
import io.lifeboat.console.application.command.CommandService;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.Facts;
import org.junit.jupiter.api.Test;

class ActionsTest {
  @Test
  void offersToAddRemovedNodeInPlaceOfStartingIt() {
    NodeId member = NodeId.of(3);
    NodeId removed = NodeId.of(4);
    ConsoleState state = Facts.healthy(4).add(new Fact.NodeRemoved(removed)).state();
    Actions actions = new Actions(new CommandService(new FakeCluster(), () -> state), () -> state);

    assertThat(actions.forNode(removed, 0))
        .extracting(ActionItem::command)
        .contains(new AddNode(removed))
        .doesNotContain(new StartNode(removed));
    assertThat(actions.forNode(member, 0))
        .extracting(ActionItem::command)
        .contains(new StartNode(member))
        .doesNotContain(new AddNode(member));
  }
}
