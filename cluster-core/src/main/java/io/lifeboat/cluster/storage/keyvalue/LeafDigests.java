package io.lifeboat.cluster.storage.keyvalue;

import com.google.common.collect.ImmutableSet;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The digest of a set of entries in {@value #LEAVES} parts. The hash of a key determines its leaf,
 * and the digest of a leaf is the sum of its entries' hashes modulo 2^64. The sum of all leaves is
 * the state's running digest. If two replicas differ, only the keys in the different leaves need to
 * be compared.
 */
public final class LeafDigests {
  public static final int LEAVES = 1024;
  public static final Set<Integer> ALL =
      IntStream.range(0, LEAVES).boxed().collect(ImmutableSet.toImmutableSet());
  private static final HashFunction KEYS = Hashing.murmur3_32_fixed(0x6c656166);

  private final long[] sums = new long[LEAVES];

  public void add(String key, Versioned entry) {
    add(key, ChecksummedEntry.of(key, entry));
  }

  void add(String key, ChecksummedEntry entry) {
    sums[leafOf(key)] += entry.hash(key);
  }

  public long[] leaves() {
    return sums.clone();
  }

  /** The expected value of the incremental digest. */
  long total() {
    long total = 0;
    for (long sum : sums) {
      total += sum;
    }
    return total;
  }

  /** The leaf of a key: 0 to {@value #LEAVES} - 1. */
  public static int leafOf(String key) {
    return KEYS.hashBytes(key.getBytes(StandardCharsets.UTF_8)).asInt() & (LEAVES - 1);
  }
}
