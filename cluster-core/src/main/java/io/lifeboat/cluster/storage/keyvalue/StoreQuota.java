package io.lifeboat.cluster.storage.keyvalue;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.KeyLimits;

/**
 * How many bytes a store may hold. Every replica has all entries in memory, so the quota follows
 * from the heap.
 */
public record StoreQuota(long bytes) {

  private static final long MIB = 1 << 20;

  /**
   * The most that a replica needs, as a multiple of the quota. A Paxos file has up to three times
   * the state during a restore, and a node that starts holds it twice. A Raft node that installs a
   * snapshot has two states and three copies of snapshots. The rest is room for the collector.
   */
  private static final int HEAP_PER_BYTE = 9;

  private static final long CONSOLE_HEAP = 384 * MIB;
  private static final long NODE_HEAP = 160 * MIB;
  private static final long SMALLEST = 4 * MIB;

  /** A Paxos file can be several times as large, and must fit into one array. */
  private static final long LARGEST = 256 * MIB;

  /**
   * The quota of a cluster in a console with this heap. A small cluster gets that of the default
   * size, so that it can grow. The console counts as one more replica, because it scans the files
   * and writes the backups.
   */
  public static StoreQuota of(long heapBytes, int members) {
    int copies = Math.max(members, ClusterConfig.DEFAULT_SIZE) + 1;
    long share = (heapBytes - CONSOLE_HEAP) / copies / HEAP_PER_BYTE;
    return new StoreQuota(Math.clamp(share / MIB * MIB, SMALLEST, LARGEST));
  }

  /** What an entry counts against the quota. */
  public static long sizeOf(String key, String value) {
    return KeyLimits.ENTRY_OVERHEAD + KeyLimits.bytesOf(key, value);
  }

  /** The heap of a node that runs as a process. */
  public long nodeHeapBytes() {
    return NODE_HEAP + HEAP_PER_BYTE * bytes;
  }

  /**
   * The largest backup that a replica can hold next to its state. It may exceed the quota, because
   * it may come from a store with another one.
   */
  public long roomForBackup(long storedBytes) {
    return Math.clamp(3 * bytes - storedBytes, 0, 2 * bytes);
  }
}
