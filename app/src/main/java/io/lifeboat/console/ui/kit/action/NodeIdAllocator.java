package io.lifeboat.console.ui.kit.action;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.Optional;
import java.util.stream.IntStream;

/** Picks a new node's number. A removed node's number is reused only if no unused one is left. */
public final class NodeIdAllocator {

  private NodeIdAllocator() {}

  /** The number, or empty if all nine are taken. */
  public static Optional<NodeId> nextFreeId(ConsoleState state) {
    return IntStream.rangeClosed(1, NodeId.MAX_NUMBER)
        .mapToObj(NodeId::of)
        .filter(node -> state.node(node).isEmpty())
        .findFirst()
        .or(() ->
            state.nodes().stream()
                .filter(node -> node.status() == NodeStatus.REMOVED)
                .map(node -> node.node())
                .findFirst());
  }
}
