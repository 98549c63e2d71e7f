package io.lifeboat.cluster.model;

/** What an external engine continues from, when it does not continue from its last state. */
public enum HistoryOrigin {
  /** A directory that was restored from a snapshot. */
  SNAPSHOT,
  /** The files of one member, with {@code --force-new-cluster}. */
  SURVIVOR,
  /** An empty directory. */
  NOTHING,
  /** The files of a cluster that one of the other kinds had replaced. */
  EARLIER_FILES
}
