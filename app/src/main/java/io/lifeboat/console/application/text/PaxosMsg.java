package io.lifeboat.console.application.text;

/** Messages about Paxos-specific concepts and the comparison with Raft. */
public enum PaxosMsg implements MessageKey {
  TAKEN_OVER,
  TAKEN_OVER_WHY,
  OVERTAKEN,
  DUEL,
  OVERTAKEN_WHY,
  SLOTS,
  TAKEOVER,
  PROPOSES,
  SLOT_DECIDED,
  SLOT_ACCEPTED,
  SLOT_HOLE,
  SLOT_NO_OP,
  ROW,
  RAFT_LEADS,
  PAXOS_LEADS,
  RING_READY,
  RING_ELECTED,
  RING_NO_LEADER,
  RING_TIME,
  RING_AT,
  RING_PREVIOUS,
  RING_NEXT,
  STEP_NOT_OFFERED,
  ROW_DOWN;

  @Override
  public String bundle() {
    return "paxos";
  }
}
