package io.lifeboat.console.application.text;

/** The sentence below the ring: the bundle {@code headline}. */
public enum HeadlineMsg implements MessageKey {
  // Calm
  NOTHING_YET,
  STARTING,
  NORMAL,
  NO_LEADER_YET,
  AGO,

  // Causes of a lost leader
  LOST_KILL,
  LOST_STOP,
  LOST_RESTART,
  LOST_REMOVE,
  LOST_FREEZE,
  LOST_ISOLATE,
  LOST_PARTITION,
  LOST_LINKS,
  LOST_TRANSFER,
  LOST_STEP_DOWN,
  LOST_DAMAGE,
  LOST_ELECTION,
  LOST_UNKNOWN,
  LOST_CERTIFICATE,
  LOST_DURING,
  LOST_DURING_A_FAULT,
  LOST_MAJORITY,
  HANDING_OVER,

  // Consequences
  ELECTED,
  ELECTED_UNTIMED,
  ELECTING,
  NO_QUORUM,
  WRITES_KEPT,
  WRITE_LOST,
  WRITES_NOT_KNOWN,

  // Other events
  NODE_RUNS,
  NODE_CUT_OFF,
  GOES_ON,
  GOES_ON_NO_MARGIN,
  SERVICE_DOWN,
  LEADS_UNSERVED,
  NOT_READY,
  GOES_ON_DEGRADED,
  SAFETY_BROKEN,
  FAULT_ACTIVE,
  FAULT_ENDED,
  FAULT_FAILED,
  FOLLOWER_CUT_OFF,

  // Damage
  FILES_CHANGED,
  DAMAGE_FOUND,
  MEMORY_CHANGED,
  NOT_DETECTED,
  DETECTED;

  @Override
  public String bundle() {
    return "headline";
  }
}
