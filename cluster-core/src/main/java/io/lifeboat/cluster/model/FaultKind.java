package io.lifeboat.cluster.model;

import java.util.Locale;

/** The kinds of effects that facts report. Several faults may have the same. */
public enum FaultKind {
  KILL,
  FREEZE,
  ISOLATE,
  PARTITION,
  /** Two halves of the cluster are connected only through one node. */
  BRIDGE,
  /** Every node reaches a majority, and no two nodes reach the same one. */
  MAJORITIES_RING,
  /** Messages on some links are cut, delayed, lost, duplicated, reordered or slowed. */
  LINKS,
  /** Messages on some links are held until they are released. */
  HOLD,
  /** One message is dropped, held or duplicated. */
  MESSAGE,
  STEP_DOWN,
  FORCE_ELECTION,
  SPLIT_VOTE,
  FLAP_LEADER,
  LOAD_BURST,
  /** More requests than an artificially limited cluster can serve. */
  OVERLOAD,
  SLOW_CLIENT,
  HOT_KEY,
  /** Bytes in a node's files are changed. */
  FILES,
  /** A value in one replica's memory is changed. */
  STATE,
  /** One replica applies an entry incorrectly. */
  WRONG_APPLY,
  /** All files of a node are deleted. */
  WIPED_DISK,
  /** A node's writes to its disk are delayed. */
  SLOW_DISK,

  MEMORY,
  DISK,
  CLOCK,
  CERTIFICATE,
  KEY,
  STRANGER,
  CONNECTIONS,
  QUOTA,
  /** A node's process gets the processor only for moments. */
  STARVED_HOST,
  /** A client writes so much that the store grows towards its quota. */
  GROWTH,
  SITE_LOST,
  SITE_CUT,
  WORKER_FREEZE,
  WORKER_KILL,
  WORKER_CUT;

  /** Whether it leaves a replica's data wrong until a repair, although the fault has ended. */
  public boolean isDamage() {
    return damagesFiles() || damagesMemory();
  }

  public boolean damagesFiles() {
    return this == FILES || this == WIPED_DISK;
  }

  public boolean damagesMemory() {
    return this == STATE || this == WRONG_APPLY;
  }

  /** The end of its message keys, such as "slow-disk". */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
