package io.lifeboat.cluster.engine.paxos;

import io.lifeboat.cluster.model.NodeId;

/**
 * A proposal number. Every proposer draws from a separate set of numbers, so two proposers never
 * use the same one (PMS §2.2): the last digit is the proposer's.
 *
 * @param number 0 for none, otherwise the round times ten plus the proposer's number
 */
record Ballot(long number) implements Comparable<Ballot> {
  static final Ballot NONE = new Ballot(0);
  private static final int PROPOSERS = 10;

  static Ballot of(long round, NodeId proposer) {
    return new Ballot(round * PROPOSERS + proposer.number());
  }

  /**
   * The lowest ballot of this proposer that is higher than this one, regardless of which proposer
   * made this one.
   */
  Ballot next(NodeId proposer) {
    return of(round() + 1, proposer);
  }

  public long round() {
    return number / PROPOSERS;
  }

  /** The ballot's proposer. {@link #NONE} has none. */
  public NodeId proposer() {
    return NodeId.of((int) (number % PROPOSERS));
  }

  static Ballot max(Ballot one, Ballot other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  boolean isBelow(Ballot other) {
    return number < other.number;
  }

  @Override
  public int compareTo(Ballot other) {
    return Long.compare(number, other.number);
  }

  @Override
  public String toString() {
    return Long.toString(number);
  }
}
