package io.lifeboat.cluster.keyvalue;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * An entry in a replica's memory, with the checksum computed when it was applied. CRC32C detects
 * every change within 32 neighbouring bits, so it certainly detects every changed byte. It is
 * computed from the characters themselves, because two different texts could have the same
 * encoding. It does not detect an entry that was applied incorrectly: that one has the correct
 * checksum of a wrong value.
 *
 * @param checksum over key, version, revision and value
 */
public record ChecksummedEntry(Versioned entry, int checksum) {

  /** An entry that was just applied or restored. */
  public static ChecksummedEntry of(String key, Versioned entry) {
    return new ChecksummedEntry(entry, checksum(key, entry));
  }

  /** Whether it is unchanged since it was applied. */
  public boolean isIntact(String key) {
    return checksum(key, entry) == checksum;
  }

  static int checksum(String key, Versioned entry) {
    String value = entry.value();
    ByteBuffer bytes =
        ByteBuffer.allocate(
                Integer.BYTES + 2 * Long.BYTES + Character.BYTES * (key.length() + value.length()))
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(key.length())
            .putLong(entry.version())
            .putLong(entry.revision());
    // Arrays are copied as a block, which matters because the scrub reads all values.
    bytes.asCharBuffer().put(key.toCharArray()).put(value.toCharArray());
    CRC32C crc = new CRC32C();
    crc.update(bytes.array());
    return (int) crc.getValue();
  }
}
