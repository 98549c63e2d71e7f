package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fact.ClusterState;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.DigestGroup;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairPhase;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.state.DetectionState.RepairState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Ends differences and failed repairs whose cause has gone without a repair. */
final class ObsoleteDamageReducer {
  private ObsoleteDamageReducer() {}

  static DetectionState next(DetectionState detection, FactRecord record, ClusterState cluster) {
    return switch (record.fact()) {
      case Fact.NodeRemoved f
          when !isPartOfRepair(detection.repairs().get(f.node()), record.cause()) ->
          withoutReplica(DetectionReducer.withObsoleteRepair(detection, f.node()), f.node());
      case Fact.QuorumRecovered f ->
          DetectionReducer.withoutDifference(
              DetectionReducer.withObsoleteRepair(detection, f.node()));
      case Fact.HistoryRestarted _ -> DetectionReducer.withoutDifference(detection);
      case Fact.ReplicasAgree f -> onChecked(detection, f.nodes(), cluster);
      // Intact files say nothing about a disputed state.
      case Fact.NodeScrubbed f when detection.difference() == null ->
          onChecked(detection, List.of(f.node()), cluster);
      default -> detection;
    };
  }

  /** A rebuild removes its node. So does a refused attempt to add it again, without a cause. */
  private static boolean isPartOfRepair(@Nullable RepairState repair, @Nullable CommandId cause) {
    return repair != null
        && repair.last().phase() != RepairPhase.COMPLETED
        && (cause == null || cause.equals(repair.cause()));
  }

  private static DetectionState onChecked(
      DetectionState detection, List<NodeId> nodes, ClusterState cluster) {
    DetectionState next = detection;
    for (NodeId node : nodes) {
      RepairState repair = detection.repairs().get(node);
      if (repair != null
          && repair.isOutstanding()
          && !detection.isDamaged(node)
          && cluster.topology().running().contains(node)) {
        next = DetectionReducer.withObsoleteRepair(next, node);
      }
    }
    return next;
  }

  private static DetectionState withoutReplica(DetectionState detection, NodeId node) {
    Fact.ReplicasDiffer before = detection.difference();
    if (before == null) {
      return detection;
    }
    List<DigestGroup> groups =
        before.groups().stream()
            .filter(group -> !group.nodes().equals(List.of(node)))
            .map(group -> new DigestGroup(group.digest(), without(group.nodes(), node)))
            .toList();
    return groups.size() < 2
        ? DetectionReducer.withoutDifference(detection)
        : DetectionReducer.withDifference(
            detection,
            new Fact.ReplicasDiffer(before.index(), groups, without(before.suspects(), node)),
            detection.keys().stream().filter(keys -> !keys.node().equals(node)).toList());
  }

  private static List<NodeId> without(List<NodeId> nodes, NodeId node) {
    return nodes.stream().filter(other -> !other.equals(node)).toList();
  }
}
