package io.lifeboat.cluster.checker;

import com.google.common.collect.ImmutableMap;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import io.lifeboat.cluster.model.RepairKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The replicas whose memory a fault may have changed. Their digests say nothing about the entries
 * that they have applied.
 *
 * @param pending the targets of active faults, by id; a wrong digest may be reported before the
 *     fault is verified
 * @param changed the replicas that were changed, or have copied the state of such a replica
 * @param unconfirmed the replicas that are probably right again. A restart is no proof, because a
 *     snapshot may hold the wrong value
 * @param repairing the replicas under repair that have copied no changed state
 */
record ChangedMemory(
    Map<String, List<NodeId>> pending, NodeSet changed, NodeSet unconfirmed, NodeSet repairing) {
  static final ChangedMemory NONE =
      new ChangedMemory(Map.of(), NodeSet.NONE, NodeSet.NONE, NodeSet.NONE);

  boolean contains(NodeId node) {
    return changed.contains(node)
        || unconfirmed.contains(node)
        || (!pending.isEmpty()
            && pending.values().stream().anyMatch(targets -> targets.contains(node)));
  }

  ChangedMemory next(Fact fact) {
    return switch (fact) {
      case Fact.FaultChanged f when f.fault().damagesMemory() -> onFault(f);
      case Fact.StateReceived f when contains(f.from()) ->
          new ChangedMemory(
              pending, changed.plus(f.node()), unconfirmed, repairing.minus(f.node()));
      case Fact.NodeStarting f -> onReload(f.node());
      case Fact.RepairChanged f when f.repair() == RepairKind.REBUILD ->
          switch (f.phase()) {
            case STARTED -> onReload(f.node()).withRepairing(repairing.plus(f.node()));
            case COMPLETED ->
                repairing.contains(f.node())
                    ? onConfirmed(List.of(f.node())).withRepairing(repairing.minus(f.node()))
                    : this;
            case FAILED -> this;
          };
      case Fact.ReplicasAgree f when !f.nodes().stream().allMatch(this::contains) ->
          onConfirmed(f.nodes());
      default -> this;
    };
  }

  /** A fault that ends without being verified may still have acted at the last moment. */
  ChangedMemory onFault(Fact.FaultChanged fault) {
    NodeSet targets = NodeSet.copyOf(fault.targets());
    Map<String, List<NodeId>> active = new HashMap<>(pending);
    if (fault.phase().isActive()) {
      active.put(fault.id(), fault.targets());
    } else {
      active.remove(fault.id());
    }
    return new ChangedMemory(
        ImmutableMap.copyOf(active),
        fault.phase() == FaultPhase.VERIFIED ? changed.or(targets) : changed,
        unconfirmed.or(targets),
        repairing);
  }

  private ChangedMemory onReload(NodeId node) {
    return changed.contains(node)
        ? new ChangedMemory(pending, changed.minus(node), unconfirmed.plus(node), repairing)
        : this;
  }

  private ChangedMemory onConfirmed(List<NodeId> nodes) {
    return new ChangedMemory(
        pending, changed, unconfirmed.minusAll(NodeSet.copyOf(nodes)), repairing);
  }

  private ChangedMemory withRepairing(NodeSet nodes) {
    return new ChangedMemory(pending, changed, unconfirmed, nodes);
  }
}
