package io.lifeboat.cluster.quorum;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import org.jspecify.annotations.Nullable;

/**
 * The process and the role of one node.
 *
 * @param role its last reported role
 * @param busyWith an operation that excludes others, or null. Only the conductor knows of them
 */
public record NodeState(NodeStatus status, Role role, long term, @Nullable Explanation busyWith) {
  public static final NodeState NEW = new NodeState(NodeStatus.NEW, Role.INACTIVE, 0, null);

  /** A node counts from its first role on, because an election may end before its start does. */
  public static boolean canParticipate(NodeStatus status, Role role) {
    return status == NodeStatus.RUNNING || (status == NodeStatus.STARTING && role != Role.INACTIVE);
  }

  /** Whether it has a process, frozen or not. */
  public boolean hasProcess() {
    return status == NodeStatus.RUNNING || status == NodeStatus.FROZEN;
  }

  /** Whether it has a process, or is about to get one. */
  public boolean isAlive() {
    return hasProcess() || status == NodeStatus.STARTING;
  }

  /** Why a command that needs a running node is refused. */
  public Explanation unavailableReason() {
    if (status == NodeStatus.FROZEN) {
      return Explanation.IS_FROZEN;
    }
    if (status == NodeStatus.STARTING) {
      return Explanation.IS_STARTING;
    }
    return busyWith == null ? Explanation.NOT_RUNNING : busyWith;
  }

  public NodeState with(NodeStatus next) {
    return new NodeState(next, role, term, busyWith);
  }

  public NodeState with(Role next) {
    return new NodeState(status, next, term, busyWith);
  }

  public NodeState withTerm(long next) {
    return new NodeState(status, role, next, busyWith);
  }

  public NodeState withTermAtLeast(long least) {
    return withTerm(Math.max(term, least));
  }
}
