package io.lifeboat.cluster.keyvalue;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * A 64-bit digest of a set of entries that can be updated entry by entry: the sum of their hashes
 * modulo 2^64 (an additive multiset hash, after Clarke et al. 2003). The order of the entries does
 * not matter. It detects errors but is not secure against an attacker.
 */
final class StateDigest {
  private static final HashFunction HASH = Hashing.murmur3_128(0x4c696665);

  private long sum;

  void add(String key, Versioned entry) {
    sum += hash(key, entry);
  }

  void remove(String key, Versioned entry) {
    sum -= hash(key, entry);
  }

  long value() {
    return sum;
  }

  /** Corrects the digest after damage in memory. */
  void correct(long error) {
    sum += error;
  }

  static long hash(String key, Versioned entry) {
    return hash(key.getBytes(StandardCharsets.UTF_8), entry);
  }

  /** Computed in one piece, which is faster than field by field and matters for every entry. */
  static long hash(byte[] key, Versioned entry) {
    byte[] value = entry.value().getBytes(StandardCharsets.UTF_8);
    byte[] all =
        ByteBuffer.allocate(Integer.BYTES + key.length + 2 * Long.BYTES + value.length)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(key.length)
            .put(key)
            .putLong(entry.version())
            .putLong(entry.revision())
            .put(value)
            .array();
    return HASH.hashBytes(all).asLong();
  }
}
