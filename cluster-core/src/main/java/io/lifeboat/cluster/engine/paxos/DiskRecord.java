package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;

/** State that must survive a crash. A step's records are written before its messages are sent. */
sealed interface DiskRecord {

  /** A ballot that this node promised or used. Both must survive a crash. */
  record Promised(Ballot ballot) implements DiskRecord {}

  /** An acceptor's vote, which also promises its ballot. */
  record Voted(long slot, Ballot ballot, Decree decree) implements DiskRecord {}

  /** A decided value that differs from this node's last vote. */
  record Learned(long slot, Decree decree) implements DiskRecord {}

  /**
   * All slots up to this one are decided. Each has its learned decree, or else the one this node
   * voted for.
   */
  record DecidedUpTo(long slot) implements DiskRecord {}

  /** The state after this slot. Earlier decrees may be discarded. */
  record Checkpoint(long slot, Bytes state) implements DiskRecord {}

  /**
   * The node has lost its promises and votes, and must {@link Rejoin}.
   *
   * @param incarnation a number that the node has not used before, so that it recognises answers to
   *     its earlier requests
   * @param stopped the members that had no process when the records were deleted
   */
  record Wiped(long incarnation, List<NodeId> stopped) implements DiskRecord {}

  /** The earlier records make up for all that the node had lost, so it votes again. */
  record Rejoined(long incarnation) implements DiskRecord {}
}
