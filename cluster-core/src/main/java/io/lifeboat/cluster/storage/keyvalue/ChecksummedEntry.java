package io.lifeboat.cluster.storage.keyvalue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * An entry in a replica's memory, with the checksum computed when it was applied. CRC32C detects
 * every change within 32 neighbouring bits, so it certainly detects every changed byte. It does not
 * detect an entry that was applied incorrectly: that one has the correct checksum of a wrong value.
 *
 * <p>The value is kept in UTF-8, in which the quota counts it, and in which it is hashed and saved.
 * A string could take twice the memory.
 */
public final class ChecksummedEntry {
  private static final int ENTRY_COST = 48;

  private final byte[] value;
  private final long version;
  private final long revision;
  private final int checksum;

  /** An entry with the checksum of another content. */
  ChecksummedEntry(Versioned entry, int checksum) {
    this.value = entry.value().getBytes(UTF_8);
    this.version = entry.version();
    this.revision = entry.revision();
    this.checksum = checksum;
  }

  /** Takes ownership of the array. */
  ChecksummedEntry(String key, byte[] value, long version, long revision) {
    this.value = value;
    this.version = version;
    this.revision = revision;
    this.checksum = computeChecksum(key);
  }

  /** An entry that was just applied or restored. */
  public static ChecksummedEntry of(String key, Versioned entry) {
    return new ChecksummedEntry(
        key, entry.value().getBytes(UTF_8), entry.version(), entry.revision());
  }

  /** Decodes the value each time. */
  public Versioned entry() {
    return new Versioned(new String(value, UTF_8), version, revision);
  }

  /** Callers must not modify the array. */
  byte[] value() {
    return value;
  }

  long version() {
    return version;
  }

  long revision() {
    return revision;
  }

  /** The stored checksum over key, version, revision and value. */
  int checksum() {
    return checksum;
  }

  /** Whether it is unchanged since it was applied. */
  public boolean isIntact(String key) {
    return computeChecksum(key) == checksum;
  }

  int computeChecksum(String key) {
    ByteBuffer head =
        ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES + Character.BYTES * key.length());
    head.putInt(key.length()).putLong(version).putLong(revision);
    for (int i = 0; i < key.length(); i++) {
      head.putChar(key.charAt(i));
    }
    CRC32C crc = new CRC32C();
    crc.update(head.array());
    crc.update(value);
    return (int) crc.getValue();
  }

  /** Its part of the {@link StateDigest}. */
  long hash(String key) {
    return StateDigest.hash(key.getBytes(UTF_8), value, version, revision);
  }

  /** What it counts against the quota. */
  long size(String key) {
    return StoreQuota.sizeOf(key, "") + value.length;
  }

  /** The work of verifying it, in bytes. */
  int cost(String key) {
    return ENTRY_COST + key.length() + value.length;
  }
}
