package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand.RejoinNode;
import io.lifeboat.cluster.command.NemesisCommand.UnfreezeNode;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.command.OperatorCommand.RebuildNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import org.jspecify.annotations.Nullable;

/** Chooses the command that solves a node's current problem. */
public final class NodeRepair {
  private NodeRepair() {}

  /** The command; null when the node has no known problem. */
  public static @Nullable Command of(NodeId id, ConsoleState state) {
    ObservedNode node = state.node(id).orElse(null);
    if (node == null || node.status() == NodeStatus.REMOVED) {
      return null;
    }
    if (node.status() == NodeStatus.FROZEN) {
      return new UnfreezeNode(id);
    }
    if (state.run().deployment().certificates().refused().stream()
        .anyMatch(link -> link.from().equals(id))) {
      return new OperatorCommand.RenewCertificates();
    }
    if (state.isIsolated(node)) {
      return new RejoinNode(id);
    }
    return state.isDamaged(node) || EngineAdapters.of(state).hasLostFiles(node)
        ? new RebuildNode(id)
        : null;
  }
}
