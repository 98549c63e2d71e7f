package io.lifeboat.console.application.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import org.junit.jupiter.api.Test;

class LoggedCommandTest {
  @Test
  void plannedHandoverIsNotShownAsTraineesCommand() {
    Command handover = new OperatorCommand.TransferLeadership(NodeId.of(2));
    CommandId id = new CommandId("c1");

    assertThat(
            new LoggedCommand(id, handover, 0, 0, null, Actor.SCRIPT)
                .isWorthShowing(FaultsState.OF_TRAINEE))
        .isFalse();
    assertThat(
            new LoggedCommand(id, handover, 0, 0, null, Actor.OPERATOR)
                .isWorthShowing(FaultsState.OF_TRAINEE))
        .isTrue();
  }
}
