package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.command.CommandId;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.FaultPhase;
import io.lifeboat.cluster.model.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The list of active faults, in the order of their injection. It only keeps the list. Confined to
 * the conductor's thread.
 */
public final class FaultLedger {
  private final Map<String, ActiveFault> active = new LinkedHashMap<>();
  private int lastNumber;

  /** Adds a fault in its first phase. A duration of 0 means until it is reverted. */
  public ActiveFault add(
      FaultDescription type,
      List<NodeId> targets,
      CommandId cause,
      long nowMicros,
      long durationMs) {
    String id = "f" + ++lastNumber;
    Long expires = durationMs > 0 ? nowMicros + durationMs * 1_000 : null;
    ActiveFault fault =
        new ActiveFault(
            id, type.kind(), List.copyOf(targets), FaultPhase.INJECTING, cause, nowMicros, expires);

    active.put(id, fault);
    return fault;
  }

  /** Changes the phase of a fault. A fault that has ended leaves the ledger. */
  public ActiveFault changePhase(String id, FaultPhase phase) {
    ActiveFault fault = active.get(id);
    if (fault == null) {
      throw new IllegalArgumentException("no active fault " + id);
    }
    ActiveFault moved = fault.withPhase(phase);
    if (phase.isActive()) {
      active.put(id, moved);
    } else {
      active.remove(id);
    }
    return moved;
  }

  public Optional<ActiveFault> find(String id) {
    return Optional.ofNullable(active.get(id));
  }

  /** The active faults of a kind that have this node as a target. */
  public List<ActiveFault> faultsOn(NodeId node, FaultKind kind) {
    return active.values().stream()
        .filter(fault -> fault.kind() == kind && fault.targets().contains(node))
        .toList();
  }

  public List<ActiveFault> all() {
    return List.copyOf(active.values());
  }
}
