package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.OperatorCommand.RemoveNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.DetectionMsg;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The nodes that a failed repair or a recovery has left outside, unless others have joined. */
final class MissingMembers {
  private MissingMembers() {}

  static List<NodeId> of(ConsoleState state) {
    if (state.cluster().presentNodes().size() == state.nodes().size()) {
      return List.of();
    }
    Set<NodeId> beforeRecovery =
        state.events().reversed().stream()
            .filter(event -> event.explanation().key() == DetectionMsg.QUORUM_RECOVERED_WHY)
            .findFirst()
            .filter(event -> !hasRemovedSince(event.atMicros(), state))
            .map(ClusterEvent::nodes)
            .orElse(Set.of());
    List<NodeId> outside =
        state.nodes().stream()
            .filter(node -> node.status() == NodeStatus.REMOVED)
            .map(ObservedNode::node)
            .filter(node -> !state.isUnderRepair(node) && !state.members().isAdding(node))
            .toList();
    int lacking = Math.max(0, beforeRecovery.size() - state.cluster().presentNodes().size());
    return Stream.concat(
            outside.stream().filter(node -> !state.hasLeft(node)),
            outside.stream().filter(beforeRecovery::contains).limit(lacking))
        .distinct()
        .toList();
  }

  private static boolean hasRemovedSince(long micros, ConsoleState state) {
    return state.commands().stream()
        .anyMatch(
            asked -> asked.requestedAtMicros() > micros && asked.command() instanceof RemoveNode);
  }
}
