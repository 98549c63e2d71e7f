package io.lifeboat.cluster.nemesis;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The replicas that were damaged by faults and not repaired since. Faults must not damage every
 * copy unless the user confirms it. Thread-safe.
 */
public final class DamagedReplicas {
  private final Set<NodeId> badFiles = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> badState = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> badNextWrite = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> leaving = ConcurrentHashMap.newKeySet();

  public NodeSet damagedOrLeaving() {
    return damaged().or(NodeSet.copyOf(leaving));
  }

  /** Marks a copy that an operator gives up as soon as the others have been scanned. */
  public void markLeaving(NodeId node) {
    leaving.add(node);
  }

  public void clearLeaving(NodeId node) {
    leaving.remove(node);
  }

  public NodeSet damaged() {
    return NodeSet.copyOf(badFiles).or(NodeSet.copyOf(badState)).or(NodeSet.copyOf(badNextWrite));
  }

  /** Marks a node that will apply a write wrongly, however intact a comparison finds it. */
  public void markWrongWritePending(NodeId node) {
    badNextWrite.add(node);
  }

  public void clearWrongWritePending(NodeId node) {
    badNextWrite.remove(node);
  }

  public boolean areFilesDamaged(NodeId node) {
    return badFiles.contains(node);
  }

  /** Marks the files of a node as damaged. */
  public void markFilesDamaged(NodeId node) {
    badFiles.add(node);
  }

  /** Marks the files of a node as intact: a scan found no damage, or they were replaced. */
  public void markFilesIntact(NodeId node) {
    badFiles.remove(node);
  }

  public boolean isStateDamaged(NodeId node) {
    return badState.contains(node);
  }

  public void markStateDamaged(NodeId node) {
    badState.add(node);
  }

  /** Marks the state of a node as intact: it agrees with the majority. */
  public void markStateIntact(NodeId node) {
    badState.remove(node);
  }
}
