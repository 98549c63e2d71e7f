package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Raft promises nothing once a voter has forgotten its log. The embedded engines must prevent that,
 * but an external one may start a wiped member under its old ID if no peer answers it.
 */
final class Amnesia {
  private Amnesia() {}

  /** A wiped member of an external engine that then ran as if it were the same member. */
  static Optional<NodeId> find(List<FactRecord> facts) {
    Set<NodeId> wiped = new HashSet<>();
    for (FactRecord record : facts) {
      switch (record.fact()) {
        case Fact.ClusterStarting f when !f.engine().isExternal() -> {
          return Optional.empty();
        }
        case Fact.FaultChanged f
            when f.fault() == FaultKind.WIPED_DISK && f.phase() == FaultPhase.RUNNING ->
            wiped.addAll(f.targets());
        case Fact.NodeRemoved f -> wiped.remove(f.node());
        case Fact.RepairChanged f when f.repair() == RepairKind.REBUILD -> wiped.remove(f.node());
        case Fact.HistoryRestarted _ -> wiped.clear();
        case Fact.NodeStarted f when wiped.contains(f.node()) -> {
          return Optional.of(f.node());
        }
        default -> {
          // Other facts change neither a member's files nor its ID.
        }
      }
    }
    return Optional.empty();
  }
}
