package io.lifeboat.cluster.engine;

/**
 * The result of a compaction.
 *
 * @param tried false when no whole segment could be deleted
 */
public record Compaction(boolean tried, long firstIndex, long snapshotIndex) {
  public static final Compaction NOTHING_TO_DO = new Compaction(false, 0, 0);

  /** How much a log needs to be compacted. */
  public enum Need {
    NONE,
    DUE,
    /** The log has grown far past the point at which it was due. */
    OVERDUE
  }

  /** Which of the segments that a snapshot covers are deleted. */
  public enum Extent {
    ALL,
    /** The newest stays, so that a follower that lags a little needs no snapshot. */
    ALL_BUT_NEWEST
  }
}
