package io.lifeboat.cluster.storage.keyvalue;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A 64-bit digest of a set of entries that can be updated entry by entry: the sum of their hashes
 * modulo 2^64 (an additive multiset hash, after Clarke et al. 2003). The order of the entries does
 * not matter. It detects errors but is not secure against an attacker.
 */
final class StateDigest {
  private static final HashFunction HASH = Hashing.murmur3_128(0x4c696665);

  private long sum;

  void add(String key, ChecksummedEntry entry) {
    sum += entry.hash(key);
  }

  void remove(String key, ChecksummedEntry entry) {
    sum -= entry.hash(key);
  }

  long value() {
    return sum;
  }

  /** Corrects the digest after damage in memory. */
  void correct(long error) {
    sum += error;
  }

  static long hash(String key, Versioned entry) {
    return ChecksummedEntry.of(key, entry).hash(key);
  }

  /** Computed in one piece, which is faster than field by field and matters for every entry. */
  static long hash(byte[] key, byte[] value, long version, long revision) {
    byte[] all =
        ByteBuffer.allocate(Integer.BYTES + key.length + 2 * Long.BYTES + value.length)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(key.length)
            .put(key)
            .putLong(version)
            .putLong(revision)
            .put(value)
            .array();
    return HASH.hashBytes(all).asLong();
  }
}
