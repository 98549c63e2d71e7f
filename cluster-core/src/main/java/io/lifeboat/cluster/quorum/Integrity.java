package io.lifeboat.cluster.quorum;

/** The three values of a verdict. */
public enum Integrity {
  INTACT,
  DAMAGED,
  NOT_KNOWN
}
