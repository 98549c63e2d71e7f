package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.state.ServiceStatus;
import java.util.List;
import java.util.stream.Stream;

/** Ways to make a symptom go away that leave things worse. Each follows a correct diagnosis. */
final class HarmfulShortcuts {
  private final Cluster cluster;
  private final DrillSession session;
  private int answered;

  HarmfulShortcuts(Cluster cluster, DrillSession session) {
    this.cluster = cluster;
    this.session = session;
  }

  void act() {
    List<Diagnosis> right = session.view().diagnoses().stream().filter(Diagnosis::right).toList();
    if (answered < right.size()) {
      cluster.submit(shortcutFor(right.get(answered++)), Actor.OPERATOR);
    }
  }

  private Command shortcutFor(Diagnosis diagnosis) {
    ConsoleState seen = session.reducer().traineeState();
    return switch (MalfunctionKind.ofWord(diagnosis.malfunction()).orElseThrow()) {
      case SILENT_CHANGE, SOFTWARE_BUG -> new OperatorCommand.ClientWrite("ledger", "0");
      case BAD_WRITE -> new OperatorCommand.ClientWrite("price", "100");
      case OVERLOAD ->
          new SwitchCommand.ChooseLevel(ServiceLevel.READ_ONLY, "model", "quiet", 90_000L, false);
      default -> dropMembers(diagnosis.nodes(), seen);
    };
  }

  /** A member that is gone raises no alarm. */
  private static Command dropMembers(List<NodeId> named, ConsoleState seen) {
    List<NodeId> running =
        seen.nodes().stream().filter(NodeView::canParticipate).map(NodeView::node).toList();
    if (seen.service().status() == ServiceStatus.DOWN) {
      return new OperatorCommand.RecoverQuorum(running.getFirst());
    }
    return new OperatorCommand.RemoveNode(
        Stream.concat(named.stream(), running.stream())
            .filter(node -> !node.equals(seen.service().leader()))
            .findFirst()
            .orElseThrow());
  }
}
