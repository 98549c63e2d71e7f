package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.NodeState;
import io.lifeboat.cluster.text.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * The known state of one node.
 *
 * @param role its last reported role; only meaningful while {@code status} is up or frozen
 * @param term its own term
 * @param leaderBelief the leader according to this node; null when it knows of none
 * @param staleLeader whether it still claims to lead an earlier term
 * @param ready whether it leads and has committed an entry of its term
 * @param cutOff whether all its links to other nodes are cut
 * @param partlyCut whether some of its links are cut
 * @param unreachable whether its process runs but does not respond, for an unknown reason
 * @param silent whether its process runs but no longer reports its status
 * @param votesGranted the nodes that granted their vote or pre-vote in the current round
 * @param statusReason why it was not started or has exited, or null
 * @param digestIndex the index at which digests are shown, the same for all nodes
 * @param digest null if the node has reported none at that index
 */
public record ObservedNode(
    NodeId node,
    NodeStatus status,
    Role role,
    long term,
    @Nullable NodeId leaderBelief,
    boolean staleLeader,
    boolean ready,
    boolean cutOff,
    boolean partlyCut,
    boolean unreachable,
    boolean silent,
    java.util.List<NodeId> votesGranted,
    long commitIndex,
    long appliedIndex,
    long lastLogIndex,
    long digestIndex,
    @Nullable String digest,
    @Nullable Phrase statusReason) {
  public ObservedNode {
    votesGranted = java.util.List.copyOf(votesGranted);
  }

  /** Whether it can take part in Raft now. */
  public boolean canParticipate() {
    return NodeState.canParticipate(status, role);
  }

  /** Whether it can contribute to a majority, as far as is known. */
  public boolean isAvailable() {
    return canParticipate() && !unreachable;
  }
}
