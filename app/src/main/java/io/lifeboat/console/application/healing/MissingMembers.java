package io.lifeboat.console.application.healing;

import io.lifeboat.cluster.command.OperatorCommand.RemoveNode;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.quorum.Membership;
import io.lifeboat.console.application.engine.wiring.EngineAdapters;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The nodes that a repair, a replacement or a recovery has left outside, unless others have joined.
 */
final class MissingMembers {
  private static final long LEAVING_MICROS = 30_000_000;

  private MissingMembers() {}

  static List<NodeId> of(ConsoleState state) {
    if (state.cluster().presentNodes().size() == state.nodes().size()) {
      return List.of();
    }
    Set<NodeId> beforeRecovery = findMembersBeforeRecovery(state);
    List<NodeId> outside =
        state.nodes().stream()
            .filter(node -> node.status() == NodeStatus.REMOVED)
            .map(ObservedNode::node)
            .filter(node -> !state.isUnderRepair(node) && !state.members().isAdding(node))
            .toList();
    int lacking = Math.max(0, beforeRecovery.size() - state.cluster().presentNodes().size());
    List<NodeId> missing =
        Stream.concat(
                outside.stream().filter(node -> !state.hasLeft(node)),
                outside.stream().filter(beforeRecovery::contains).limit(lacking))
            .distinct()
            .toList();
    return missing.isEmpty() ? findUnreplaced(outside, state).stream().toList() : missing;
  }

  /**
   * An engine's own tools replace a member by removing it first. A smaller cluster of three, five
   * or seven is more likely what the operator wanted.
   */
  private static Optional<NodeId> findUnreplaced(List<NodeId> outside, ConsoleState state) {
    int size = state.cluster().presentNodes().size();
    if (size >= state.run().size() || (size >= 3 && size % 2 == 1)) {
      return Optional.empty();
    }
    return state.events().reversed().stream()
        .filter(event -> event.title().key() == FactsMsg.NODE_REMOVED)
        .filter(event -> Membership.OUTSIDE.equals(event.cause()))
        .filter(event -> !hasRemovedSince(event.atMicros() - LEAVING_MICROS, state))
        .flatMap(event -> event.nodes().stream())
        .filter(outside::contains)
        .findFirst();
  }

  /** An external engine's recovery names only the survivor. The others are then seen to leave. */
  private static Set<NodeId> findMembersBeforeRecovery(ConsoleState state) {
    ClusterEvent recovery =
        state.events().reversed().stream()
            .filter(event ->
                event.explanation().key() == DetectionMsg.QUORUM_RECOVERED_WHY
                    || EngineAdapters.of(state).startsNewHistory(event))
            .findFirst()
            .filter(event -> !hasRemovedSince(event.atMicros(), state))
            .orElse(null);
    if (recovery == null) {
      return Set.of();
    }
    Set<NodeId> members = new HashSet<>(recovery.nodes());
    state.events().reversed().stream()
        .takeWhile(event -> event.sequence() > recovery.sequence())
        .filter(event -> event.atMicros() < recovery.atMicros() + LEAVING_MICROS)
        .filter(event -> event.title().key() == FactsMsg.NODE_REMOVED)
        .forEach(event -> members.addAll(event.nodes()));
    return Collections.unmodifiableSet(members);
  }

  private static boolean hasRemovedSince(long micros, ConsoleState state) {
    return state.commands().stream()
        .anyMatch(
            asked -> asked.requestedAtMicros() > micros && asked.command() instanceof RemoveNode);
  }
}
