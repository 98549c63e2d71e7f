package io.lifeboat.cluster.engine.paxos;

import java.util.TreeMap;

/** The acceptor (PMS §2.2). It persists promises and votes before it answers. */
class Acceptor {
  private final PaxosMemory memory;
  private final Outbox outbox;

  Acceptor(PaxosMemory memory, Outbox outbox) {
    this.memory = memory;
    this.outbox = outbox;
  }

  Ballot promised() {
    return memory.promised();
  }

  /**
   * Promises to accept nothing below this ballot. Returns false if a higher ballot was already
   * promised.
   */
  boolean promise(Ballot ballot) {
    if (ballot.isBelow(memory.promised())) {
      return false;
    }
    if (memory.promised().isBelow(ballot)) {
      outbox.write(new DiskRecord.Promised(ballot));
    }
    return true;
  }

  /**
   * Votes for a decree, unless it has promised a higher ballot (PMS §2.2, P1a). The vote promises
   * the ballot too: an acceptor that missed phase 1 must not fall back to a lower one.
   */
  boolean accept(Ballot ballot, long slot, Decree decree) {
    if (ballot.isBelow(memory.promised())) {
      return false;
    }
    if (slot > memory.decided()) {
      outbox.write(new DiskRecord.Voted(slot, ballot, decree));
    } else {
      // The slot is decided. A higher ballot can only propose the same decree (P2b), and a lower
      // one with another decree is rejected by the majority that decided it.
      promise(ballot);
    }
    return true;
  }

  long incarnation() {
    return memory.incarnation();
  }

  /** The answer to phase 1a. The proposer needs no votes for the slots that it knows. */
  PaxosMessage.Promise votes(PaxosMessage.Prepare request) {
    return new PaxosMessage.Promise(
        request.ballot(),
        memory.decided(),
        new TreeMap<>(memory.votes().tailMap(request.decided(), false)),
        request.incarnation());
  }

  /** The answer to a node that rejoins. It promises nothing, so the leader is not disturbed. */
  PaxosMessage.RejoinResponse report(PaxosMessage.RejoinRequest request) {
    return new PaxosMessage.RejoinResponse(
        request.incarnation(),
        request.round(),
        memory.wiped() == null,
        memory.promised(),
        memory.decided(),
        new TreeMap<>(memory.votes()));
  }
}
