package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A node's last vote: at most one vote in a term, for the first candidate that asks (Raft §5.2). It
 * excludes every other vote in this term and all earlier ones.
 *
 * @param candidate the candidate with the vote, possibly the node itself; null when it is not known
 *     whether and for which candidate the node voted, so that no candidate can get the vote
 */
record VotePromise(long term, @Nullable NodeId candidate) {
  /** There are no votes in term 0: the first election is in term 1. */
  static final VotePromise NONE = new VotePromise(0, null);

  /** Whether a vote for this candidate is allowed. */
  boolean permits(long askedTerm, NodeId asker) {
    return askedTerm > term || (askedTerm == term && asker.equals(candidate));
  }

  /** The candidate with the vote in that term, or null when it is not known. */
  @Nullable NodeId candidateOf(long askedTerm) {
    return askedTerm == term ? candidate : null;
  }
}
