package io.lifeboat.cluster.fault;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.model.Placement;
import org.jspecify.annotations.Nullable;

/** What a fault may need. The engine, the placement of the nodes or the system may lack it. */
public enum FaultCapability {
  /** The nodes run Lifeboat's own code, so a fault can act inside them. */
  OWN_CODE,
  /** The nodes are another program, with a store, a quota and clients of its own. */
  EXTERNAL_PROGRAM,
  /** Lifeboat knows the format of the nodes' files. */
  KNOWN_FILES,
  /** The nodes' files are on this machine. */
  LOCAL_FILES,
  /** A node can be told to step down, or to start an election. */
  ELECTION_CONTROL,
  /** Each node has one vote in a term. */
  TERMS,
  /** The nodes identify each other by their keys. */
  PEER_KEYS,
  /** Each node has a process of its own. */
  PROCESSES,
  /** The nodes run on other hosts. */
  HOSTS,
  /** The system can refuse a process's writes to files. */
  FILE_LIMITS,
  /** A node's writes to its disk can be delayed. */
  DISK_DELAYS,
  /** A node can be suspended. */
  SUSPENSION,
  /** The system can delete files that a node has open. */
  DELETING_OPEN_FILES;

  private static final boolean IS_LINUX = System.getProperty("os.name").startsWith("Linux");

  /** Why nodes that are placed like this lack it; null if they have it. */
  public @Nullable Explanation lackedBy(Placement placement) {
    return switch (this) {
      case LOCAL_FILES -> placement == Placement.HOSTS ? Explanation.FILES_ELSEWHERE : null;
      case HOSTS -> placement == Placement.HOSTS ? null : Explanation.NEEDS_HOSTS;
      case PROCESSES -> placement == Placement.THREADS ? Explanation.NEEDS_PROCESSES : null;
      case FILE_LIMITS -> placement == Placement.HOSTS || IS_LINUX ? null : Explanation.NO_PRLIMIT;
      default -> null;
    };
  }
}
