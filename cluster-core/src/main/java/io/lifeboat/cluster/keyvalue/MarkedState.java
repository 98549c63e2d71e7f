package io.lifeboat.cluster.keyvalue;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The entries in one replica's memory right after it applied a mark, with their checksums.
 * Immutable.
 *
 * @param index the index of the mark
 * @param runningDigest the replica's incremental digest at that index
 */
public record MarkedState(
    long index, long runningDigest, NavigableMap<String, ChecksummedEntry> entries) {
  public MarkedState {
    entries = Collections.unmodifiableNavigableMap(new TreeMap<>(entries));
  }

  /** The digests of the parts, computed from the entries. */
  public HashedState toHashedState() {
    return new HashedState(entries);
  }

  /** The difference between the incremental digest and the recomputed one, modulo 2^64. */
  public long digestError(HashedState computed) {
    return computed.total() - runningDigest;
  }
}
