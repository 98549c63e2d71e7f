package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.Quorum;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The replicas that were damaged by faults and not repaired since. Faults must not damage every
 * copy unless the user confirms it. Thread-safe.
 */
public final class DamagedReplicas {
  private final Set<NodeId> badFiles = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> badState = ConcurrentHashMap.newKeySet();

  /** Whether a majority of the members would remain undamaged. */
  boolean canDamage(NodeId node, Collection<NodeId> members) {
    long sound =
        members.stream().filter(member -> !member.equals(node) && !isDamaged(member)).count();
    return sound >= Quorum.of(members.size());
  }

  boolean isDamaged(NodeId node) {
    return badFiles.contains(node) || badState.contains(node);
  }

  boolean areFilesDamaged(NodeId node) {
    return badFiles.contains(node);
  }

  /** Marks the files of a node as damaged. */
  public void markFilesDamaged(NodeId node) {
    badFiles.add(node);
  }

  /** Marks the files of a node as sound: a scan found no damage, or they were replaced. */
  public void markFilesIntact(NodeId node) {
    badFiles.remove(node);
  }

  boolean isStateDamaged(NodeId node) {
    return badState.contains(node);
  }

  public void markStateDamaged(NodeId node) {
    badState.add(node);
  }

  /** Marks the state of a node as sound: it agrees with the majority. */
  public void markStateIntact(NodeId node) {
    badState.remove(node);
  }
}
