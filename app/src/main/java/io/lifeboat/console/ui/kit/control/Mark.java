package io.lifeboat.console.ui.kit.control;

import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.text.EnumNames;

/**
 * How a node is drawn: by shape and size, never by colour alone.
 *
 * @param cutOff whether it is hollow, which means cut off or not responding
 * @param votes the votes granted, out of {@code voters}; drawn for a candidate only
 */
public record Mark(Shape shape, boolean cutOff, int votes, int voters, Badge badge) {

  /** The sign at a node's edge for a problem that its shape does not show. */
  public enum Badge {
    NONE,
    BEHIND,
    NO_ANSWER,
    /** Damage that the user has caused and the cluster has not detected. */
    UNNOTICED,
    DIFFERS,
    DAMAGED;

    public boolean isDamage() {
      return compareTo(UNNOTICED) >= 0;
    }
  }

  /** One shape for each state. */
  public enum Shape {
    LEADER,
    STALE_LEADER,
    CANDIDATE,
    FOLLOWER,
    PASSIVE,
    INACTIVE,
    STOPPED,
    KILLED,
    QUARANTINED,
    FROZEN,
    STARTING,
    UNKNOWN;

    public String styleClass() {
      return EnumNames.kebabCase(this);
    }

    /** Whether its process does nothing. */
    public boolean isDown() {
      return this == KILLED || this == STOPPED || this == QUARANTINED || this == FROZEN;
    }
  }

  public static final Mark NOT_KNOWN = new Mark(Shape.UNKNOWN, false, 0, 0, Badge.NONE);

  /** The mark of a node in a cluster with this number of voters. */
  public static Mark of(ObservedNode node, int voters) {
    Shape shape = shape(node.status(), node.role(), node.staleLeader());
    int votes = shape == Shape.CANDIDATE ? node.votesGranted().size() : 0;
    boolean cutOff = (node.cutOff() || node.unreachable()) && node.status() == NodeStatus.RUNNING;
    return new Mark(shape, cutOff, votes, voters, Badge.NONE);
  }

  /** A mark without votes. */
  public static Mark of(NodeStatus status, Role role, boolean staleLeader, boolean cutOff) {
    Shape shape = shape(status, role, staleLeader);
    return new Mark(shape, cutOff && status == NodeStatus.RUNNING, 0, 0, Badge.NONE);
  }

  public Mark with(Badge next) {
    return new Mark(shape, cutOff, votes, voters, next);
  }

  /** Draws a node that runs as hollow, because it reaches no majority. */
  public Mark withoutQuorum() {
    return new Mark(shape, !shape.isDown(), votes, voters, badge);
  }

  private static Shape shape(NodeStatus status, Role role, boolean staleLeader) {
    return switch (status) {
      case NEW -> Shape.UNKNOWN;
      case STARTING -> Shape.STARTING;
      case STOPPED -> Shape.STOPPED;
      case KILLED -> Shape.KILLED;
      case QUARANTINED -> Shape.QUARANTINED;
      case REMOVED -> Shape.INACTIVE;
      case FROZEN -> Shape.FROZEN;
      case RUNNING -> staleLeader ? Shape.STALE_LEADER : byRole(role);
    };
  }

  private static Shape byRole(Role role) {
    return switch (role) {
      case LEADER -> Shape.LEADER;
      case CANDIDATE -> Shape.CANDIDATE;
      case FOLLOWER -> Shape.FOLLOWER;
      case PROMOTABLE, PASSIVE -> Shape.PASSIVE;
      case INACTIVE -> Shape.INACTIVE;
    };
  }
}
