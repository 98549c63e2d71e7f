package io.lifeboat.cluster.quorum;

import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;

/**
 * Damage that a fault left in a node's data. The fault itself ends at once, but the data stays
 * changed until it is repaired, whether the cluster has detected the damage or not.
 *
 * @param atMicros the time of the damage, on the fact clock
 */
public record InjectedDamage(FaultKind kind, NodeId node, long atMicros) {

  /** Whether the damage is in memory and not in files. */
  public boolean isInMemory() {
    return kind.damagesMemory();
  }
}
