package io.lifeboat.cluster.keyvalue;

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

  private static final int ENTRY_COST = 48;

  /** An entry that was just applied or restored. */
  public static ChecksummedEntry of(String key, Versioned entry) {
    return new ChecksummedEntry(entry, checksum(key, entry));
  }

  /** Whether it is unchanged since it was applied. */
  public boolean isIntact(String key) {
    return checksum(key, entry) == checksum;
  }

  /** The work of verifying it, in characters. */
  int cost(String key) {
    return ENTRY_COST + key.length() + entry.value().length();
  }

  static int checksum(String key, Versioned entry) {
    String value = entry.value();
    byte[] bytes =
        new byte
            [Integer.BYTES + 2 * Long.BYTES + Character.BYTES * (key.length() + value.length())];
    int at = put(bytes, 0, key.length(), Integer.BYTES);
    at = put(bytes, at, entry.version(), Long.BYTES);
    at = put(bytes, at, entry.revision(), Long.BYTES);
    at = put(bytes, at, key);
    put(bytes, at, value);
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  private static int put(byte[] bytes, int at, long number, int length) {
    for (int i = 0; i < length; i++) {
      bytes[at + i] = (byte) (number >>> (Byte.SIZE * i));
    }
    return at + length;
  }

  private static int put(byte[] bytes, int from, String text) {
    int at = from;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      bytes[at++] = (byte) c;
      bytes[at++] = (byte) (c >>> Byte.SIZE);
    }
    return at;
  }
}
