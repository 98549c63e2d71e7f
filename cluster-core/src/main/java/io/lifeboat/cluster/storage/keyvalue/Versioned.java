package io.lifeboat.cluster.storage.keyvalue;

/**
 * A value with its version.
 *
 * @param version the log index of the write that set it
 * @param revision the number of writes to this key, 1 for the first; it proves that no acknowledged
 *     write was lost or applied twice
 */
public record Versioned(String value, long version, long revision) {
  public Versioned withVersion(long other) {
    return new Versioned(value, other, revision);
  }
}
