package io.lifeboat.console.application.training.authoring;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandType;
import io.lifeboat.cluster.command.Description;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.training.demo.WaitCondition;
import io.lifeboat.console.application.training.drill.file.RecordedSteps;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The actions from a cluster without faults to the next one. Roles repeat them only while all
 * running nodes are alike. Once it matters which node an earlier role has chosen, the whole episode
 * names its nodes, and starts with the same leader.
 */
final class Episode {
  private final @Nullable NodeId firstLeader;
  private boolean areNodesAlike = true;
  private boolean namesNodes;

  Episode(ConsoleState state) {
    firstLeader = state.service().leader();
  }

  static boolean canStart(ConsoleState state) {
    return WaitCondition.isHealthy(state)
        && state.faults().isEmpty()
        && state.nodes().stream().noneMatch(node -> state.detection().isDamaged(node.node()));
  }

  void add(Command command, ConsoleState state) {
    if (CommandType.of(command).description().targets() == Description.Targets.CLUSTER
        || !(command instanceof NemesisCommand || command instanceof OperatorCommand)) {
      return;
    }
    namesNodes |= !areNodesAlike;
    areNodesAlike &=
        !state.system().hasSites()
            && switch (command) {
              case NemesisCommand.KillNode _,
                  OperatorCommand.StopNode _,
                  OperatorCommand.StartNode _,
                  OperatorCommand.TransferLeadership _ ->
                  true;
              default -> false;
            };
  }

  boolean namesNodes() {
    return namesNodes;
  }

  /** The step that must come before the episode. */
  Optional<ObjectNode> preparation() {
    return Optional.ofNullable(firstLeader)
        .filter(_ -> namesNodes)
        .map(leader ->
            RecordedSteps.step("transfer-leadership")
                .put("target", leader.value())
                .put("expect", "any"));
  }
}
