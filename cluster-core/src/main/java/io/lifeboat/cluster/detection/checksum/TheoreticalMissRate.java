package io.lifeboat.cluster.detection.checksum;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How often a checksum misses a kind of error, according to theory.
 *
 * @param rate from 0 to 1; null when theory gives no figure
 * @param ground the reason
 */
public record TheoreticalMissRate(@Nullable Double rate, Basis ground) {

  /** The reason for a rate, with its source. */
  public enum Basis {
    /** It follows from the algorithm: every such error is detected, or none is. */
    CONSTRUCTION("by construction"),
    /** Counted over all such errors in these bytes. */
    COUNTED("counted for these bytes"),
    /**
     * A cyclic code detects every burst that is no longer than the checksum, and two bits or two
     * swapped bytes within its period.
     */
    CYCLIC_CODE("Peterson and Brown 1961"),
    /** 65,521 is prime, so a shorter distance is never a multiple of it. */
    PRIME_MODULUS("RFC 1950"),
    /** The checksum behaves like a random value: the rate is two to the power of minus its bits. */
    CHANCE("2^-bits; Maxino and Koopman 2009"),
    /** It depends on the data. For short data the checksum is far from random. */
    NOT_KNOWN("RFC 3309");

    private final String source;

    Basis(String source) {
      this.source = source;
    }

    public String source() {
      return source;
    }
  }

  private static final int ADLER_PRIME = 65_521;
  private static final int CRC_BITS = 32;
  private static final TheoreticalMissRate ALL_FOUND =
      new TheoreticalMissRate(0.0, Basis.CONSTRUCTION);
  private static final TheoreticalMissRate ALL_MISSED =
      new TheoreticalMissRate(1.0, Basis.CONSTRUCTION);

  /**
   * The rate, with given data for misdirected writes.
   *
   * @param others data that a misdirected write puts there; if empty, random bytes
   */
  public static TheoreticalMissRate of(
      ChecksumAlgorithm algorithm,
      ErrorKind kind,
      int burstBits,
      byte[] data,
      List<byte[]> others) {
    List<byte[]> all = ErrorModel.allErrors(data, kind, others);
    if (!all.isEmpty()) {
      byte[] original = algorithm.of(data);
      long missed = all.stream().filter(bad -> Arrays.equals(algorithm.of(bad), original)).count();
      return new TheoreticalMissRate(missed / (double) all.size(), Basis.COUNTED);
    }
    return switch (algorithm) {
      case PARITY -> forParity(kind, burstBits);
      case LONGITUDINAL_PARITY -> forLongitudinalParity(kind, burstBits, data.length);
      case BYTE_SUM -> forByteSum(kind, burstBits, data);
      case ADLER_32 -> forAdler(kind, burstBits, data.length);
      case CRC_32 -> forCrc(kind, burstBits, data.length, CRC_BITS);
      case CRC_32C -> forCrc(kind, burstBits, data.length, CRC_BITS - 1);
      case XXH3_64, SHA_256 -> byChance(algorithm.bits());
    };
  }

  private static TheoreticalMissRate byChance(int bits) {
    return new TheoreticalMissRate(Math.scalb(1.0, -bits), Basis.CHANCE);
  }

  private static TheoreticalMissRate forParity(ErrorKind kind, int burstBits) {
    return switch (kind) {
      case ONE_BIT -> ALL_FOUND;
      case TWO_BITS, SWAPPED_BYTES, SWAPPED_BLOCKS -> ALL_MISSED;
      case BURST ->
          switch (burstBits) {
            case 1 -> ALL_FOUND;
            case 2 -> ALL_MISSED;
            default -> byChance(1);
          };
      case ZEROED_PAGE, MISDIRECTED_WRITE -> byChance(1);
    };
  }

  private static TheoreticalMissRate forLongitudinalParity(
      ErrorKind kind, int burstBits, int bytes) {
    return switch (kind) {
      case ONE_BIT -> ALL_FOUND;
      case TWO_BITS -> new TheoreticalMissRate((bytes - 1.0) / (8.0 * bytes - 1), Basis.COUNTED);
      case SWAPPED_BYTES, SWAPPED_BLOCKS -> ALL_MISSED;
      case BURST ->
          burstBits <= Byte.SIZE
              ? ALL_FOUND
              : byChance(burstBits == Byte.SIZE + 1 ? Byte.SIZE - 1 : Byte.SIZE);
      case ZEROED_PAGE, MISDIRECTED_WRITE -> byChance(Byte.SIZE);
    };
  }

  private static TheoreticalMissRate forByteSum(ErrorKind kind, int burstBits, byte[] data) {
    return switch (kind) {
      case ONE_BIT -> ALL_FOUND;
      case TWO_BITS -> new TheoreticalMissRate(cancellingPairs(data), Basis.COUNTED);
      case SWAPPED_BYTES, SWAPPED_BLOCKS -> ALL_MISSED;
      // Two neighbouring bytes cannot change by amounts that cancel out within so few bits.
      case BURST ->
          burstBits <= Byte.SIZE ? ALL_FOUND : new TheoreticalMissRate(null, Basis.NOT_KNOWN);
      case ZEROED_PAGE, MISDIRECTED_WRITE -> byChance(Byte.SIZE);
    };
  }

  /**
   * Two flipped bits leave the sum unchanged if they have the same position and one of them becomes
   * 1 and the other 0. At the highest position they always do, because twice 128 is 256.
   */
  private static double cancellingPairs(byte[] data) {
    double missed = 0;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      double ones = 0;
      for (byte b : data) {
        ones += (b >> bit) & 1;
      }
      missed +=
          bit == Byte.SIZE - 1
              ? data.length * (data.length - 1.0) / 2
              : ones * (data.length - ones);
    }
    double bits = 8.0 * data.length;
    return missed / (bits * (bits - 1) / 2);
  }

  private static TheoreticalMissRate forAdler(ErrorKind kind, int burstBits, int bytes) {
    return switch (kind) {
      case ONE_BIT -> ALL_FOUND;
      case TWO_BITS, SWAPPED_BYTES ->
          bytes <= ADLER_PRIME
              ? new TheoreticalMissRate(0.0, Basis.PRIME_MODULUS)
              : new TheoreticalMissRate(null, Basis.NOT_KNOWN);
      // Both sums stay the same only when three bytes change by z, -2z and z, which takes at least
      // 17 bits.
      case BURST ->
          burstBits <= 2 * Byte.SIZE ? ALL_FOUND : new TheoreticalMissRate(null, Basis.NOT_KNOWN);
      case SWAPPED_BLOCKS, ZEROED_PAGE, MISDIRECTED_WRITE ->
          new TheoreticalMissRate(null, Basis.NOT_KNOWN);
    };
  }

  /**
   * Two swapped pieces change the data by e(x)·(x^d + 1), where e is the difference of the pieces
   * and d their distance. No array is as long as the period of the polynomial's largest factor, so
   * that factor must divide e. This never happens for a byte, and for a long block only by chance.
   *
   * @param factorBits degree of the largest irreducible factor; CRC32C also has the factor x + 1,
   *     which always divides x^d + 1
   */
  private static TheoreticalMissRate forCrc(
      ErrorKind kind, int burstBits, int bytes, int factorBits) {
    return switch (kind) {
      case ONE_BIT, TWO_BITS, SWAPPED_BYTES -> new TheoreticalMissRate(0.0, Basis.CYCLIC_CODE);
      case SWAPPED_BLOCKS -> {
        int blockBits = ErrorModel.blockBytes(bytes) * Byte.SIZE;
        yield blockBits <= factorBits
            ? new TheoreticalMissRate(0.0, Basis.CYCLIC_CODE)
            : byChance(blockBits == CRC_BITS ? CRC_BITS : factorBits);
      }
      case BURST ->
          burstBits <= CRC_BITS
              ? new TheoreticalMissRate(0.0, Basis.CYCLIC_CODE)
              : new TheoreticalMissRate(
                  Math.scalb(1.0, burstBits == CRC_BITS + 1 ? 1 - CRC_BITS : -CRC_BITS),
                  Basis.CYCLIC_CODE);
      case ZEROED_PAGE -> byChance(CRC_BITS);
      case MISDIRECTED_WRITE ->
          bytes * Byte.SIZE <= CRC_BITS
              ? new TheoreticalMissRate(0.0, Basis.CYCLIC_CODE)
              : byChance(CRC_BITS);
    };
  }
}
