package io.lifeboat.cluster.storage.keyvalue;

/**
 * An entry in memory that was changed after it was applied.
 *
 * @param stored the checksum computed when it was applied
 * @param computed the checksum of the current content
 */
public record ChangedEntry(String key, int stored, int computed) {
  static ChangedEntry of(String key, ChecksummedEntry kept) {
    return new ChangedEntry(key, kept.checksum(), kept.computeChecksum(key));
  }
}
