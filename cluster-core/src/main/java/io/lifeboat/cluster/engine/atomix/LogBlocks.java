package io.lifeboat.cluster.engine.atomix;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.NodeId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Collects the digests of log entries until a block of 64 (starting at 1, 65, 129 …) is complete
 * and committed. The number of entries is bounded. If more are uncommitted, the oldest blocks are
 * dropped and never reported. Not thread-safe.
 */
final class LogBlocks {
  static final int BLOCK = 64;

  private final NodeId node;
  private final long[] digests;
  private final long[] terms;

  /** The first entry that is kept or expected. It is always the start of a block. */
  private long firstIndex = 1;

  /** The last entry that is kept. */
  private long lastIndex;

  /**
   * @param capacity how many entries are kept, a multiple of 64
   */
  LogBlocks(NodeId node, int capacity) {
    this.node = node;
    this.digests = new long[capacity];
    this.terms = new long[capacity];
  }

  /** Sets the index of the next entry. */
  void restart(long index) {
    firstIndex = blockStart(index + BLOCK - 1);
    lastIndex = index - 1;
  }

  /** The first index of the block that contains this entry. */
  static long blockStart(long index) {
    return index - Math.floorMod(index - 1, (long) BLOCK);
  }

  /**
   * @param digest the digest of the next entry
   */
  void add(long index, long term, long digest) {
    lastIndex = index;
    if (index < firstIndex) {
      return;
    }
    if (index - firstIndex >= digests.length) {
      firstIndex += BLOCK;
    }
    int slot = slot(index);
    digests[slot] = digest;
    terms[slot] = term;
  }

  /** Removes the entries after this one. */
  void truncateAfter(long lastKept) {
    lastIndex = Math.min(lastIndex, lastKept);
    if (lastIndex + 1 < firstIndex) {
      // Reported blocks lost entries, which never happens with a correct engine.
      restart(lastIndex + 1);
    }
  }

  /**
   * The blocks whose entries are all committed. Each is returned once.
   *
   * @param limit the highest number of blocks
   */
  List<Fact.LogBlock> completedBlocks(long commitIndex, int limit) {
    List<Fact.LogBlock> blocks = new ArrayList<>();
    long ready = Math.min(commitIndex, lastIndex);
    while (blocks.size() < limit && firstIndex + BLOCK - 1 <= ready) {
      long to = firstIndex + BLOCK - 1;
      String digest = HexFormat.of().toHexDigits(EntryDigest.of(digests, slot(firstIndex), BLOCK));
      blocks.add(new Fact.LogBlock(node, firstIndex, to, terms[slot(to)], digest));
      firstIndex += BLOCK;
    }
    return blocks;
  }

  private int slot(long index) {
    return (int) (index % digests.length);
  }
}
