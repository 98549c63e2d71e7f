package io.lifeboat.cluster.model;

/** Work that an operator has asked of a member of an external engine, with that engine's tools. */
public enum Maintenance {
  /** It has begun to defragment its database, and serves no request until that is done. */
  DEFRAGMENTATION,
  /** It has sent a whole snapshot to a client. One that goes to a peer does not count. */
  SNAPSHOT,
  /** It has defragmented while another member did. Each of them is reported. */
  CONCURRENT_DEFRAGMENTATION
}
