package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import java.util.List;

/** The learners that were added with an engine's own tools. They stay learners until promoted. */
final class Learners {
  private Learners() {}

  static List<NodeId> awaitingPromotion(ConsoleState state) {
    return state.members().learners().stream()
        .filter(node -> !state.members().isAdding(node) && !state.isUnderRepair(node))
        .filter(node -> !state.cluster().isDamaged(node))
        .filter(node -> EngineAdapters.of(state).stepToPromote(node, state).isPresent())
        .toList();
  }

  /** Whether it has caught up, so that waiting brings nothing more. */
  static boolean isReadyForPromotion(ObservedNode node, ConsoleState state) {
    return node.status() == NodeStatus.RUNNING
        && EngineAdapters.of(state).hasCaughtUp(node.commitIndex(), state.highestCommitIndex())
        && awaitingPromotion(state).contains(node.node());
  }
}
