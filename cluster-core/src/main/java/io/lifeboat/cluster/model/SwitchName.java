package io.lifeboat.cluster.model;

import java.util.EnumSet;

/**
 * The switches for the protection of the cluster. {@link DegradeSwitch} has the switches that
 * reduce the service.
 */
public enum SwitchName {
  /**
   * Each node stores its vote in each term on disk and rejects a second candidate in the same term.
   * On by default, because the engine alone can elect two leaders in one term.
   */
  VOTE_GUARD,
  /** A node's files are scanned before the engine opens them. A damaged node is quarantined. */
  SCAN_BEFORE_START,
  /** Files of running nodes are scanned, and replicas are compared, continuously at a low rate. */
  SCRUBBING,
  /** Damaged replicas are repaired automatically: one at a time, and never below the quorum. */
  AUTO_REPAIR,
  /** Backups are written regularly. */
  SCHEDULED_BACKUP,
  /**
   * A node uses the newest configuration in its log, and returns to the one before when that entry
   * is removed. The engine alone keeps a configuration that was never committed.
   */
  CONFIGURATION_GUARD,
  /**
   * A node votes for a candidate whatever its own configuration says. The engine alone refuses a
   * member that it has not heard of, so that a majority can run without a leader.
   */
  CANDIDATE_GUARD,
  /**
   * A node verifies each record before it sends or applies it. The engine alone passes on a record
   * that was written to the wrong place.
   */
  RECORD_GUARD,
  /**
   * A follower asks the others before it raises its term (Raft dissertation §9.6). Without it, a
   * follower that does not hear the leader deposes that leader.
   */
  PRE_VOTE,
  /**
   * The client of an external engine has each read confirmed by a quorum. Without it, the client
   * sends serializable reads to all members in turn, and takes their answers as current.
   */
  QUORUM_READS,
  /**
   * The workers' ledger refuses a write whose token is older than one that it has seen. The ledger
   * is outside the cluster, so no tolerance level sets this.
   */
  FENCING;

  /** The switches that a tolerance level turns on or off. */
  public static EnumSet<SwitchName> ofCluster() {
    return EnumSet.complementOf(EnumSet.of(FENCING));
  }
}
