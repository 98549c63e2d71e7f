package io.lifeboat.cluster.engine.paxos;

import java.util.List;
import java.util.NavigableMap;

/** The messages between Paxos nodes. */
sealed interface PaxosMessage {

  /**
   * Asks whether the receiver has also lost contact with the leader. It precedes {@link Prepare},
   * so that a node that was cut off does not depose a leader that all others can reach. Paxos only
   * requires that some leader is eventually chosen (PMS §2.4).
   */
  record Inquiry(long number) implements PaxosMessage {}

  /** The answer to {@link Inquiry} from a node that has no leader either. */
  record Consent(long number) implements PaxosMessage {}

  /**
   * Phase 1a, for all slots at once (PMS §3).
   *
   * @param decided up to which slot the proposer knows all decrees
   * @param incarnation the proposer's. After a wipe it may use an unsuccessful ballot again, and
   *     must not count the promises for the first attempt
   */
  record Prepare(Ballot ballot, long decided, long incarnation) implements PaxosMessage {}

  /**
   * Phase 1b: the sender no longer accepts anything below this ballot.
   *
   * @param decided up to which slot the sender knows all decrees; it does not report votes for them
   * @param votes its votes for later slots
   * @param incarnation that of the request
   */
  record Promise(Ballot ballot, long decided, NavigableMap<Long, Vote> votes, long incarnation)
      implements PaxosMessage {}

  /**
   * Phase 2a for one slot.
   *
   * @param decided all slots up to this one are decided, each with this ballot's proposal if it
   *     made one
   */
  record Accept(Ballot ballot, long slot, Decree decree, long decided) implements PaxosMessage {}

  /** Phase 2b. */
  record Accepted(Ballot ballot, long slot) implements PaxosMessage {}

  /**
   * The sender has promised a higher ballot. Ignoring the request would also be correct, but the
   * proposer would take longer to notice (PMS §2.2, at the end).
   */
  record Rejected(Ballot ballot, Ballot promised) implements PaxosMessage {}

  /**
   * The leader's heartbeat.
   *
   * @param number the sequence number of the heartbeat; the answers confirm that no higher ballot
   *     had a majority when it was sent
   * @param decided as in {@link Accept}
   */
  record Heartbeat(Ballot ballot, long number, long decided) implements PaxosMessage {}

  /** The answer to {@link Heartbeat}. */
  record Following(Ballot ballot, long number) implements PaxosMessage {}

  /** Requests the decrees after this slot. */
  record Fetch(long after) implements PaxosMessage {}

  /** Consecutive decided decrees, starting at slot {@code first}. */
  record Decided(long first, List<Decree> decrees) implements PaxosMessage {}

  /**
   * The sender's state, in place of decrees that it has discarded. {@link TransferMessage}s carry
   * it.
   */
  record State(long slot, Bytes content) implements PaxosMessage {}

  /**
   * A wiped node asks for the receiver's promise and votes, in one of the rounds of {@link Rejoin}.
   */
  record RejoinRequest(long incarnation, int round) implements PaxosMessage {}

  /**
   * The answer to {@link RejoinRequest}, whose incarnation and round it repeats.
   *
   * @param isVoter false if the sender is rejoining too, so that its promise and votes say nothing
   */
  record RejoinResponse(
      long incarnation,
      int round,
      boolean isVoter,
      Ballot promised,
      long decided,
      NavigableMap<Long, Vote> votes)
      implements PaxosMessage {}
}
