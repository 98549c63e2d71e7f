package io.lifeboat.cluster.engine.paxos;

import java.util.TreeMap;

/** The acceptor (PMS §2.2). It persists promises and votes before it answers. */
class Acceptor {
  private final PaxosDurableState durableState;
  private final Outbox outbox;

  Acceptor(PaxosDurableState durableState, Outbox outbox) {
    this.durableState = durableState;
    this.outbox = outbox;
  }

  Ballot promisedBallot() {
    return durableState.promisedBallot();
  }

  /**
   * Promises to accept nothing below this ballot. Returns false if a higher ballot was already
   * promised.
   */
  boolean promise(Ballot ballot) {
    if (ballot.isBelow(durableState.promisedBallot())) {
      return false;
    }
    if (durableState.promisedBallot().isBelow(ballot)) {
      outbox.write(new DiskRecord.Promised(ballot));
    }
    return true;
  }

  /**
   * Votes for a decree, unless it has promised a higher ballot (PMS §2.2, P1a). The vote promises
   * the ballot too: an acceptor that missed phase 1 must not fall back to a lower one.
   */
  boolean accept(Ballot ballot, long slot, Decree decree) {
    if (!promise(ballot)) {
      return false;
    }
    // A decided slot needs no vote. A higher ballot can only propose the same decree (P2b), and a
    // lower one with another decree is rejected by the majority that decided it.
    if (slot > durableState.decidedSlot()) {
      outbox.write(new DiskRecord.Voted(slot, ballot, decree));
    }
    return true;
  }

  long incarnation() {
    return durableState.incarnation();
  }

  /** The answer to phase 1a. The proposer needs no votes for the slots that it knows. */
  PaxosMessage.Promise createPromise(PaxosMessage.Prepare request) {
    return new PaxosMessage.Promise(
        request.ballot(),
        durableState.decidedSlot(),
        new TreeMap<>(durableState.votes().tailMap(request.decided(), false)),
        request.incarnation());
  }

  /** The answer to a node that rejoins. It promises nothing, so the leader is not disturbed. */
  PaxosMessage.RejoinResponse createRejoinResponse(PaxosMessage.RejoinRequest request) {
    return new PaxosMessage.RejoinResponse(
        request.incarnation(),
        request.round(),
        durableState.pendingWipe() == null,
        durableState.promisedBallot(),
        durableState.decidedSlot(),
        new TreeMap<>(durableState.votes()));
  }
}
