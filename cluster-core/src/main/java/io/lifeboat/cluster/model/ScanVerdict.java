package io.lifeboat.cluster.model;

/** The verdict of a scan. */
public enum ScanVerdict {
  /** No problem was found. */
  SOUND,
  /** The last write is incomplete, as after a crash. Everything else is intact. */
  TORN_TAIL,
  /** The node must not start with these files. */
  DAMAGED,
  /** There is no log, so there is no verdict. */
  NO_JOURNAL
}
