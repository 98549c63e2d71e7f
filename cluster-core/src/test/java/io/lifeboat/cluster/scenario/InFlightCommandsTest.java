package io.lifeboat.cluster.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.CommandKind;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightCommandsTest {
  private static final NodeId N2 = NodeId.of(2);
  private static final CommandId ID = new CommandId("c1");

  private final InFlightCommands commands = new InFlightCommands();

  @Test
  void startWaitsForStopOfSameNode() {
    requested(new OperatorCommand.StopNode(N2));
    assertThat(waits(CommandKind.START, new Target.Named(N2))).isTrue();
    assertThat(waits(CommandKind.START, Target.ByRole.ALL_STOPPED)).isTrue();
    assertThat(waits(CommandKind.START, Target.ByRole.KILLED)).isTrue();
    assertThat(waits(CommandKind.START, new Target.Named(NodeId.of(3)))).isFalse();
    completed();
    assertThat(waits(CommandKind.START, new Target.Named(N2))).isFalse();
    assertThat(waits(CommandKind.START, Target.ByRole.ALL_STOPPED)).isFalse();
  }

  @Test
  void faultNeitherWaitsNorBlocks() {
    requested(new OperatorCommand.StopNode(N2));
    assertThat(waits(CommandType.of(NemesisCommand.KillNode.class), new Target.Named(N2)))
        .isFalse();
    completed();
    requested(new NemesisCommand.KillNode(N2, 0));
    assertThat(waits(CommandKind.START, new Target.Named(N2))).isFalse();
  }

  @Test
  void serializesMembershipChangesAndBackupAccess() {
    requested(new OperatorCommand.AddNode(NodeId.of(4)));
    assertThat(waits(CommandKind.REMOVE_NODE, new Target.Named(N2))).isTrue();
    assertThat(waits(new OperatorCommand.AddNode(NodeId.of(5)))).isTrue();
    assertThat(waits(new OperatorCommand.RestoreBackup("latest", null))).isFalse();
    completed();
    requested(new OperatorCommand.BackUp());
    assertThat(waits(new OperatorCommand.RestoreBackup("latest", null))).isTrue();
    assertThat(waits(new OperatorCommand.AddNode(NodeId.of(5)))).isFalse();
  }

  @Test
  void tracksCommandFromSubmissionUntilCompletionFact() {
    Command stop = new OperatorCommand.StopNode(N2);
    commands.onSubmitted(ID, stop);
    assertThat(commands.busyNodes()).containsExactly(N2);
    requested(stop);
    completed();
    assertThat(commands.busyNodes()).isEmpty();
    commands.onSubmitted(ID, stop);
    assertThat(commands.busyNodes()).as("its facts came first").isEmpty();
  }

  private boolean waits(CommandType kind, Target.Selector selector) {
    return commands.isBlocking(
        new StepAction.OnNodes(kind, new Target(List.of(selector)), Arguments.NONE));
  }

  private boolean waits(Command command) {
    return commands.isBlocking(new StepAction.Fixed(command));
  }

  private void requested(Command command) {
    tell(new Fact.CommandRequested(ID, command, Actor.OPERATOR, null));
  }

  private void completed() {
    tell(new Fact.CommandCompleted(ID, Outcome.Ok.PLAIN));
  }

  private void tell(Fact fact) {
    commands.accept(new FactRecord(1, 1, FactRecord.CONDUCTOR, null, fact));
  }
}
