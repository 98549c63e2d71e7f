package io.lifeboat.cluster.model;

/** The kind of time in which a cluster runs. */
public enum TimeMode {
  /** The machine's clock, with threads and TCP. */
  REAL,

  /** A clock that jumps from event to event, so that a seed gives the same run every time. */
  SIMULATED
}
