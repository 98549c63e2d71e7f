package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.cluster.quorum.NodeState;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The known state of one node.
 *
 * @param role its last reported role; only meaningful while {@code status} is up or frozen
 * @param term its own term
 * @param leaderBelief the leader according to this node; null when it knows of none
 * @param staleLeader whether it still claims to lead an earlier term
 * @param ready whether it leads and has committed an entry of its term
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
    Contact contact,
    List<NodeId> votesGranted,
    Indexes indexes,
    long digestIndex,
    @Nullable String digest,
    @Nullable Phrase statusReason) {
  public ObservedNode {
    votesGranted = List.copyOf(votesGranted);
  }

  /**
   * How far the node is out of touch with the others and with the console.
   *
   * @param cutOff whether all its links to other nodes are cut
   * @param partlyCut whether some of its links are cut
   * @param unreachable whether its process runs but does not respond, for an unknown reason
   * @param silent whether its process runs but no longer reports its status
   */
  public record Contact(boolean cutOff, boolean partlyCut, boolean unreachable, boolean silent) {
    public static final Contact FULL = new Contact(false, false, false, false);
  }

  /** The last entries that the node has committed, applied and appended to its log. */
  public record Indexes(long commit, long applied, long lastLog) {
    public static final Indexes NONE = new Indexes(0, 0, 0);

    public Indexes withCommitAtLeast(long index) {
      return new Indexes(Math.max(commit, index), applied, lastLog);
    }

    public Indexes withLastLog(long index) {
      return new Indexes(commit, applied, index);
    }
  }

  /** Whether it can take part in Raft now. */
  public boolean canParticipate() {
    return NodeState.canParticipate(status, role);
  }

  /** Whether it can contribute to a majority, as far as is known. */
  public boolean isAvailable() {
    return canParticipate() && !unreachable();
  }

  public boolean cutOff() {
    return contact.cutOff();
  }

  public boolean unreachable() {
    return contact.unreachable();
  }

  public long commitIndex() {
    return indexes.commit();
  }

  public long lastLogIndex() {
    return indexes.lastLog();
  }
}
