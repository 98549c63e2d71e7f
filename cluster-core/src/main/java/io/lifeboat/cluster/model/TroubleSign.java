package io.lifeboat.cluster.model;

/** What a command in a terminal can show of a troubled member of an external engine. */
public enum TroubleSign {
  FSYNC_TIMES,
  STOPPED_PROCESS,
  NO_ANSWER,
  ROUND_TRIPS,
  NO_LEADER,
  LOST_PEER,
  EXPIRED_CERTIFICATE,
  REJECTED_CONNECTION,
  STORE_SIZE,
  RAISED_ALARM,
  BUSIEST_KEYS,
  EXIT_REASON,
  NO_FILES,
  WRONG_VALUE
}
