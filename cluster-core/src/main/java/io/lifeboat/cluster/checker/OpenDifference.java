package io.lifeboat.cluster.checker;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.model.RepairPhase;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A difference between replicas that still exists. It ends when each replica that may be wrong was
 * rebuilt or removed, or when one comparison finds all of them equal.
 */
final class OpenDifference {
  private final Set<NodeId> doubted = new HashSet<>();
  private long index;

  /** Returns whether this fact ends the difference. */
  boolean accept(Fact fact) {
    boolean wasOpen = !doubted.isEmpty();
    switch (fact) {
      case Fact.ReplicasDiffer differ when differ.groups().size() > 1 -> onCompared(differ);
      case Fact.ReplicasAgree agree when agree.nodes().containsAll(doubted) -> doubted.clear();
      case Fact.RepairChanged repair
          when repair.repair() == RepairKind.REBUILD && repair.phase() == RepairPhase.COMPLETED ->
          doubted.remove(repair.node());
      case Fact.NodeRemoved removed -> doubted.remove(removed.node());
      // Only one state is left.
      case Fact.QuorumRecovered _, Fact.HistoryRestarted _ -> doubted.clear();
      default -> {
        // Equal incremental digests prove nothing, because they miss damage in memory.
      }
    }
    return wasOpen && doubted.isEmpty();
  }

  private void onCompared(Fact.ReplicasDiffer differ) {
    if (doubted.isEmpty()) {
      index = differ.index();
    }
    if (differ.suspects().isEmpty()) {
      differ.groups().forEach(group -> doubted.addAll(group.nodes()));
    } else {
      differ.groups().forEach(group -> group.nodes().forEach(doubted::remove));
      doubted.addAll(differ.suspects());
    }
  }

  /** Either replica may be wrong, unless one of them is in doubt already. */
  void onMismatch(Fact.ReplicaDigest one, Fact.ReplicaDigest other) {
    if (doubted.isEmpty()) {
      index = one.index();
    }
    if (!doubted.contains(one.node()) && !doubted.contains(other.node())) {
      doubted.add(one.node());
      doubted.add(other.node());
    }
  }

  /** Where the difference was first seen; null when there is none. */
  @Nullable Long index() {
    return doubted.isEmpty() ? null : index;
  }
}
