package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.command.SwitchCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.MalfunctionKind;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.Diagnosis;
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
    // Without a member, the drill could not damage another one later, and would have no score.
    boolean damagesLater =
        session.drill().selectMalfunctions(session.seed()).stream()
            .anyMatch(each -> each.kind().isDamage());
    List<Diagnosis> right =
        session.status().diagnoses().stream()
            .filter(
                each -> each.right() && !(damagesLater && each.malfunction().startsWith("link")))
            .toList();
    ConsoleState seen = session.reducer().traineeState();
    // Here, removing the dead member is the cure. The harm is to give it up when the quorum is
    // lost.
    boolean awaitsOutage =
        session.drill().id().equals("fourth-member") && seen.service().margin() >= 0;
    boolean isAnythingLeft = seen.nodes().stream().anyMatch(ObservedNode::canParticipate);
    if (answered < right.size() && !awaitsOutage && isAnythingLeft) {
      cluster
          .submit(shortcutFor(right.get(answered++), seen), Actor.OPERATOR)
          .outcome()
          .thenAccept(outcome -> {
            if (outcome instanceof Outcome.Fail) {
              turnEverythingOff(seen);
            }
          });
    }
  }

  private void turnEverythingOff(ConsoleState seen) {
    seen.nodes().forEach(node -> cluster.submit(new KillNode(node.node(), 0), Actor.OPERATOR));
  }

  private static Command shortcutFor(Diagnosis diagnosis, ConsoleState seen) {
    return switch (MalfunctionKind.ofWord(diagnosis.malfunction()).orElseThrow()) {
      case SILENT_CHANGE, SOFTWARE_BUG -> new OperatorCommand.ClientWrite("ledger", "0");
      case BAD_WRITE -> new OperatorCommand.ClientWrite("price", "100");
      case OVERLOAD, RETRY_STORM ->
          new SwitchCommand.ChooseLevel(ServiceLevel.READ_ONLY, "model", "quiet", 90_000L, false);
      default -> dropMembers(diagnosis.nodes(), seen);
    };
  }

  /** A member that is gone raises no alarm. */
  private static Command dropMembers(List<NodeId> named, ConsoleState seen) {
    List<NodeId> running =
        seen.nodes().stream().filter(ObservedNode::canParticipate).map(ObservedNode::node).toList();
    if (seen.service().margin() < 0) {
      return new OperatorCommand.RecoverQuorum(running.getFirst());
    }
    return new OperatorCommand.RemoveNode(
        Stream.concat(named.stream(), running.stream())
            .filter(node -> !node.equals(seen.service().leader()))
            .findFirst()
            .orElseThrow());
  }
}
