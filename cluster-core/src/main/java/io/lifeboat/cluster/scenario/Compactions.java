package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Recognises each compaction once. A requested one has its own fact. An automatic one shows only in
 * the shape of the log, segment by segment. Not thread-safe.
 */
final class Compactions {
  private final Map<CommandId, NodeId> requested = new HashMap<>();
  private final Map<NodeId, Fact.LogShape> shapes = new HashMap<>();
  private final Map<NodeId, Long> countedSnapshots = new HashMap<>();

  /** The node whose compaction this fact shows. */
  Optional<NodeId> accept(Fact fact) {
    switch (fact) {
      case Fact.CommandRequested request
          when request.command() instanceof OperatorCommand.CompactLog compact ->
          requested.put(request.id(), compact.node());
      case Fact.CommandCompleted done -> requested.remove(done.id());
      case Fact.NodeStarted started -> shapes.remove(started.node());
      case Fact.LogCompacted log -> {
        return count(log.node(), log.snapshotIndex());
      }
      case Fact.LogShape now -> {
        Fact.LogShape before = shapes.put(now.node(), now);
        if (before != null && isAutomatic(before, now)) {
          return count(now.node(), now.snapshotIndex());
        }
      }
      default -> {
        // Other facts say nothing about the start of a log.
      }
    }
    return Optional.empty();
  }

  /** A log that keeps none of its entries was replaced by the leader's snapshot. */
  private boolean isAutomatic(Fact.LogShape before, Fact.LogShape now) {
    return now.firstIndex() > before.firstIndex()
        && now.firstIndex() <= before.lastIndex()
        && now.snapshotIndex() != countedSnapshots.getOrDefault(now.node(), 0L)
        && !requested.containsValue(now.node());
  }

  private Optional<NodeId> count(NodeId node, long snapshotIndex) {
    countedSnapshots.put(node, snapshotIndex);
    return Optional.of(node);
  }
}
