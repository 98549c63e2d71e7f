package io.lifeboat.cluster.paxos;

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

  /**
   * The answer to phase 1a.
   *
   * @param decided the proposer needs no votes for slots up to this one
   */
  PaxosMessage.Promise votes(Ballot ballot, long decided) {
    return new PaxosMessage.Promise(
        ballot, memory.decided(), new TreeMap<>(memory.votes().tailMap(decided, false)));
  }
}
