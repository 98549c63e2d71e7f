package io.lifeboat.cluster.detection.checksum;

import com.dynatrace.hash4j.hashing.Hashing;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.util.zip.Adler32;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** The checksums that are compared, from the weakest to the strongest. */
public enum ChecksumAlgorithm {
  /** One bit: whether the number of ones is odd. */
  PARITY("even parity", 1),

  /** One parity bit for each of the eight bit positions in a byte. */
  LONGITUDINAL_PARITY("longitudinal parity", 8),

  /** The sum of all bytes modulo 256. */
  BYTE_SUM("byte sum mod 256", 8),

  /** Two sums modulo 65,521 (RFC 1950). */
  ADLER_32("Adler-32", 32),

  /** The polynomial of Ethernet and of the engine's journal, 0x04C11DB7. */
  CRC_32("CRC32", 32),

  /** Castagnoli's polynomial, 0x1EDC6F41. */
  CRC_32C("CRC32C", 32),

  /** A fast, non-cryptographic hash. */
  XXH3_64("XXH3", 64),

  /** A cryptographic hash (FIPS 180-4). */
  SHA_256("SHA-256", 256);

  private final String label;
  private final int bits;

  ChecksumAlgorithm(String label, int bits) {
    this.label = label;
    this.bits = bits;
  }

  /** The name in the standard that defines it. */
  public String label() {
    return label;
  }

  /** The size of the value. */
  public int bits() {
    return bits;
  }

  /** The checksum of the data, most significant byte first and no longer than its size requires. */
  public byte[] of(byte[] data) {
    return switch (this) {
      case PARITY -> new byte[] {(byte) (Integer.bitCount(exclusiveOr(data) & 0xFF) & 1)};
      case LONGITUDINAL_PARITY -> new byte[] {exclusiveOr(data)};
      case BYTE_SUM -> new byte[] {sum(data)};
      case ADLER_32 -> compute(new Adler32(), data);
      case CRC_32 -> compute(new CRC32(), data);
      case CRC_32C -> compute(new CRC32C(), data);
      case XXH3_64 -> Longs.toByteArray(Hashing.xxh3_64().hashBytesToLong(data));
      case SHA_256 -> com.google.common.hash.Hashing.sha256().hashBytes(data).asBytes();
    };
  }

  private static byte sum(byte[] data) {
    int sum = 0;
    for (byte b : data) {
      sum += b;
    }
    return (byte) sum;
  }

  private static byte exclusiveOr(byte[] data) {
    byte all = 0;
    for (byte b : data) {
      all ^= b;
    }
    return all;
  }

  private static byte[] compute(Checksum checksum, byte[] data) {
    checksum.update(data, 0, data.length);
    return Ints.toByteArray((int) checksum.getValue());
  }
}
