package io.lifeboat.console.ui.kit.action;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Site;
import io.lifeboat.console.application.state.ConsoleState;
import java.util.List;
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

  /** For a new member in this site: a node that belongs there, or else one that belongs nowhere. */
  public static Optional<NodeId> nextFreeId(ConsoleState state, Site site) {
    List<NodeId> free =
        NodeId.ALL.stream().filter(node -> !state.cluster().presentNodes().contains(node)).toList();
    return state.system().nodesIn(site, free).stream()
        .findFirst()
        .or(() -> free.stream().filter(node -> state.system().siteOf(node).isEmpty()).findFirst())
        .or(() -> nextFreeId(state));
  }

  /** For the member that replaces this one in its site. */
  public static Optional<NodeId> successorOf(NodeId node, ConsoleState state) {
    return state
        .system()
        .siteOf(node)
        .flatMap(site -> nextFreeId(state, site))
        .or(() -> nextFreeId(state));
  }
}
