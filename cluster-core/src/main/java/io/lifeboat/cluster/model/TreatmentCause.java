package io.lifeboat.cluster.model;

/** Why a class of requests is handled as it is: the last rule that changed it. */
public enum TreatmentCause {
  POLICY,
  /** A service level that an operator chose. */
  LEVEL,
  /** A degrade switch that an operator forced. */
  SWITCH,
  /** Without a quorum no write can be committed. */
  NO_QUORUM,
  /** Requests that an operator needs are always served. */
  ADMIN,
  /** The stored switches, level or policy do not decide yet. */
  LOADING
}
