package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a node's inputs, to be executed in order: write records, send messages, apply
 * decrees, answer reads.
 *
 * @param state replaces the state machine's state, before any decree; null to keep it
 * @param decrees the next decided slots, without gaps
 * @param needState nodes that must be sent {@link PaxosMessage.State}
 * @param confirmedReads reads that may be answered once these decrees are applied
 * @param refusedReads reads that this node cannot confirm
 */
record Effects(
    List<DiskRecord> records,
    List<Envelope> messages,
    DiskRecord.@Nullable Checkpoint state,
    List<Slot> decrees,
    List<NodeId> needState,
    List<Long> confirmedReads,
    List<Long> refusedReads) {

  /** An outgoing message. */
  record Envelope(NodeId to, PaxosMessage message) {}

  /** A decided slot of the log. */
  record Slot(long number, Decree decree) {}
}
