package io.lifeboat.cluster.model;

/** The kinds of problems in files or memory, and how serious they are. */
public enum FindingKind {
  /** A record with a wrong checksum, or bytes in the middle of the log that are not a record. */
  CORRUPT_RECORD(Weight.DAMAGE),
  /** The last record is incomplete, and no intact record follows. */
  TORN_TAIL(Weight.TAIL),
  /** The header of a segment contains impossible values. */
  BAD_SEGMENT_HEADER(Weight.DAMAGE),
  /** Entries are missing or duplicate between two segments. */
  MISSING_SEGMENT(Weight.DAMAGE),
  /**
   * The log does not start with its first entry, and no complete snapshot covers the missing ones.
   */
  MISSING_PREFIX(Weight.DAMAGE),
  /** The log ends before an index that was known to be on disk. */
  MISSING_TAIL(Weight.DAMAGE),
  BAD_SNAPSHOT(Weight.DAMAGE),
  /** A snapshot that was never completed; the engine removes it when it starts. */
  INCOMPLETE_SNAPSHOT(Weight.HARMLESS),
  /** The term or the vote is impossible, or the file was changed. */
  BAD_VOTE(Weight.DAMAGE),
  /** The node lost a term it had reached, or its vote. */
  LOST_VOTE(Weight.DAMAGE),
  BAD_CONFIGURATION(Weight.DAMAGE),
  /** All checksums are correct, but the file differs from its stored checksum. */
  CHANGED_SINCE_SEALED(Weight.DAMAGE),
  /**
   * An entry in memory was changed after it was applied. The finding names its key in place of a
   * file.
   */
  CHANGED_VALUE(Weight.DAMAGE),
  /** The file with the stored checksums was changed. */
  BAD_SEALS(Weight.DAMAGE),
  /** A node that has been a member has no files, so it has forgotten its log and its vote. */
  EMPTY_DISK(Weight.DAMAGE);

  /** The effect of a problem on the node. */
  public enum Weight {
    /** Nothing is lost. */
    HARMLESS,
    /** A write that was never confirmed is incomplete, as after a crash. */
    TAIL,
    /** The node must not start with these files. */
    DAMAGE
  }

  private final Weight weight;

  FindingKind(Weight weight) {
    this.weight = weight;
  }

  public Weight weight() {
    return weight;
  }
}
