package io.lifeboat.cluster.model;

/** What the store of an external engine reports about itself, apart from a lack of space. */
public enum StoreAlarmKind {
  /** It holds a member's data to be corrupt, and refuses writes. */
  CORRUPT,
  /** It requires authentication, and so refuses the built-in client. */
  NO_CREDENTIALS,
  /** An alarm whose meaning is not known. */
  OTHER
}
