package io.lifeboat.console.application.training.drill.score;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.RepairKind;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.DetectionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The replicas with an intact copy of all acknowledged data: those that were neither damaged by a
 * fault nor removed for a rebuild. A stopped node still has its copy. With fewer than a majority of
 * the voters, acknowledged data may be lost (Raft §5.4).
 *
 * @param lacking the other replicas, with the reason
 * @param asked requested damage that has no outcome yet
 * @param repairedMicros when each replica last became intact again
 */
public record IntactReplicaTracker(
    Map<NodeId, Defect> lacking, Map<CommandId, Damage> asked, Map<NodeId, Long> repairedMicros) {
  static final IntactReplicaTracker ALL_INTACT =
      new IntactReplicaTracker(Map.of(), Map.of(), Map.of());

  /** Why a copy is not intact. */
  enum Defect {
    /** Damage in memory only, which a restart repairs from the log. */
    MEMORY,
    /** A database that is damaged or gone, which its hash shows. */
    STORE,
    FILES,
    TAKEN_AWAY
  }

  record Damage(NodeId node, Defect lack) {}

  public IntactReplicaTracker {
    lacking = ImmutableMap.copyOf(lacking);
    asked = ImmutableMap.copyOf(asked);
    repairedMicros = ImmutableMap.copyOf(repairedMicros);
  }

  IntactReplicaTracker next(Fact fact, long atMicros) {
    return switch (fact) {
      case Fact.CommandRequested f -> asked(f.id(), f.command());
      case Fact.CommandCompleted f -> onCommandCompleted(f);
      case Fact.NodeStarting f ->
          lacking.get(f.node()) == Defect.MEMORY ? without(f.node(), atMicros) : this;
      case Fact.ReplicasAgree f -> withoutEqualStores(f.nodes(), atMicros);
      case Fact.NodeRemoved f -> without(f.node(), atMicros);
      // All members of the new cluster start from the files that it continues.
      case Fact.HistoryRestarted _ -> withoutAll(atMicros);
      case Fact.RepairChanged f ->
          switch (f.phase()) {
            case STARTED ->
                f.repair() == RepairKind.REBUILD ? with(f.node(), Defect.TAKEN_AWAY) : this;
            case COMPLETED -> without(f.node(), atMicros);
            case FAILED -> this;
          };
      default -> this;
    };
  }

  /**
   * Whether too few of these voters have all acknowledged data.
   *
   * @param mayRecover whether the quorum may be recovered, for which one copy is enough
   */
  boolean isAtRisk(Set<NodeId> voters, boolean mayRecover) {
    Topology copies = new Topology(voters, voters, Set.of()).withSuspects(lacking.keySet());
    return !voters.isEmpty()
        && (mayRecover ? copies.intactCopies().isEmpty() : !copies.hasIntactMajority());
  }

  /** A wrong value in memory is also gone when a write has replaced it with the right one. */
  IntactReplicaTracker withoutCleared(DetectionState before, DetectionState after, long atMicros) {
    IntactReplicaTracker next = this;
    for (NodeId node : lacking.keySet()) {
      if (lacking.get(node) == Defect.MEMORY && before.isDamaged(node) && !after.isDamaged(node)) {
        next = next.without(node, atMicros);
      }
    }
    return next;
  }

  /** A database is repaired, by whatever way, when it has the hash of an intact one. */
  IntactReplicaTracker withoutEqualStores(List<NodeId> equal, long atMicros) {
    IntactReplicaTracker next = this;
    for (NodeId node : equal) {
      if (lacking.get(node) == Defect.STORE && !lacking.keySet().containsAll(equal)) {
        next = next.without(node, atMicros);
      }
    }
    return next;
  }

  NodeSet nodesWith(Defect defect) {
    return NodeSet.copyOf(
        lacking.keySet().stream().filter(node -> lacking.get(node) == defect).toList());
  }

  /** The nodes whose data is wrong or damaged. */
  List<NodeId> damaged() {
    return lacking.keySet().stream()
        .filter(node -> lacking.get(node) != Defect.TAKEN_AWAY)
        .sorted()
        .toList();
  }

  private IntactReplicaTracker asked(CommandId id, Command command) {
    Damage damage =
        Faults.describe(command)
            .map(FaultDescription::defect)
            .map(part -> new Damage(Arguments.of(command).node(), Defect.valueOf(part.name())))
            .orElse(null);
    if (damage == null) {
      return this;
    }
    Map<CommandId, Damage> next = new HashMap<>(asked);
    next.put(id, damage);
    return new IntactReplicaTracker(lacking, next, repairedMicros);
  }

  private IntactReplicaTracker onCommandCompleted(Fact.CommandCompleted f) {
    Damage damage = asked.get(f.id());
    if (damage == null) {
      return this;
    }
    Map<CommandId, Damage> left = new HashMap<>(asked);
    left.remove(f.id());
    IntactReplicaTracker next = new IntactReplicaTracker(lacking, left, repairedMicros);
    return f.outcome() instanceof Outcome.Fail ? next : next.with(damage.node(), damage.lack());
  }

  private IntactReplicaTracker with(NodeId node, Defect lack) {
    Map<NodeId, Defect> next = new HashMap<>(lacking);
    next.merge(node, lack, (was, is) -> was.compareTo(is) > 0 ? was : is);
    return new IntactReplicaTracker(next, asked, repairedMicros);
  }

  private IntactReplicaTracker withoutAll(long atMicros) {
    IntactReplicaTracker next = this;
    for (NodeId node : lacking.keySet()) {
      next = next.without(node, atMicros);
    }
    return next;
  }

  private IntactReplicaTracker without(NodeId node, long atMicros) {
    if (!lacking.containsKey(node)) {
      return this;
    }
    Map<NodeId, Defect> next = new HashMap<>(lacking);
    next.remove(node);
    Map<NodeId, Long> repaired = new HashMap<>(repairedMicros);
    repaired.put(node, atMicros);
    return new IntactReplicaTracker(next, asked, repaired);
  }
}
