package io.lifeboat.cluster.engine.paxos;

/** An acceptor's last vote for a slot: the proposal it accepted (PMS §2.2). */
record Vote(Ballot ballot, Decree decree) {
  /** The vote with the higher ballot. */
  static Vote higher(Vote one, Vote other) {
    return one.ballot().isBelow(other.ballot()) ? other : one;
  }
}
