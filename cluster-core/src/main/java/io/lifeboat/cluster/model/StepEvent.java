package io.lifeboat.cluster.model;

/** What a step of a paused clock can end with. Paxos has the counterparts of Raft's events. */
public enum StepEvent {
  /** An election timer runs out, and its node usually asks for pre-votes. */
  TIMER,
  /** A request for a pre-vote is answered. */
  PRE_VOTE,
  /** A node asks for votes. */
  CANDIDATE,
  /** A request for a vote is answered. */
  VOTE,
  ELECTED,
  /** The new leader has committed its first entry. */
  READY,
  STEPPED_DOWN,
  /** The leader has stored the write that is being followed. */
  WRITE_STORED,
  WRITE_SENT,
  /** A further node has stored it. */
  WRITE_COPIED,
  /** A majority has stored it before another leader was elected. */
  WRITE_SAFE,
  WRITE_APPLIED,
  WRITE_ACKNOWLEDGED,
  /** A later leader has applied it. */
  WRITE_KEPT,
  /** A later leader has committed other entries in its place. */
  WRITE_LOST,
  /** The client has given up, and no node has stored it. */
  WRITE_FAILED,
  /** The step's time has passed without any of these. */
  NOTHING;

  public boolean isOfWrite() {
    return compareTo(WRITE_STORED) >= 0 && compareTo(WRITE_FAILED) <= 0;
  }

  /** Whether nothing more can be told of the write. */
  public boolean endsWrite() {
    return this == WRITE_KEPT || this == WRITE_LOST || this == WRITE_FAILED;
  }
}
