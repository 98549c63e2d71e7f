package io.lifeboat.cluster.detection.checksum;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Injects one kind of error into copies of some bytes, determined by a seed. */
final class ErrorModel {
  static final int PAGE = 4096;
  private static final int BLOCK = 16;

  /**
   * The size limit, in bytes, up to which all possible errors are checked, because that is still
   * quick.
   */
  private static final int FEW_BYTES = 1 << 16;

  private final byte[] original;
  private final ErrorKind kind;
  private final int burstBits;
  private final List<byte[]> others;
  private final SplittableRandom random;

  /**
   * @param burstBits length of a burst, at least 1
   * @param others data that is written there; if empty, random bytes
   */
  ErrorModel(byte[] original, ErrorKind kind, int burstBits, List<byte[]> others, long seed) {
    this.original = original;
    this.kind = kind;
    this.burstBits = burstBits;
    this.others = others;
    this.random = new SplittableRandom(seed);
  }

  /** The damaged bytes. They may be unchanged, for example when two equal bytes were swapped. */
  byte[] next() {
    byte[] data = original.clone();
    switch (kind) {
      case ONE_BIT -> flip(data, random.nextInt(bits()));
      case TWO_BITS -> flipTwoBits(data);
      case BURST -> flipBurst(data);
      case SWAPPED_BYTES -> swap(data, 1);
      case SWAPPED_BLOCKS -> swap(data, blockBytes(data.length));
      case ZEROED_PAGE -> {
        return withZeroedPage(original, random.nextInt(pageCount(original.length)));
      }
      case MISDIRECTED_WRITE -> {
        return misdirectedWrite();
      }
    }
    return data;
  }

  static int blockBytes(int length) {
    return Math.max(1, Math.min(BLOCK, length / 2));
  }

  static int pageBytes(int length) {
    return length >= 4 * PAGE ? PAGE : Math.max(1, length / 4);
  }

  private int bits() {
    return Math.multiplyExact(original.length, Byte.SIZE);
  }

  private static void flip(byte[] data, int bit) {
    // Uses the bit order on the wire, lowest bit first, which defines adjacent bits for CRC32.
    data[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
  }

  private void flipTwoBits(byte[] data) {
    int first = random.nextInt(bits());
    int second = random.nextInt(bits() - 1);
    flip(data, first);
    flip(data, second < first ? second : second + 1);
  }

  private void flipBurst(byte[] data) {
    int length = Math.min(burstBits, bits());
    int from = random.nextInt(bits() - length + 1);
    for (int i = 0; i < length; i++) {
      if (i == 0 || i == length - 1 || random.nextBoolean()) {
        flip(data, from + i);
      }
    }
  }

  private void swap(byte[] data, int length) {
    int places = data.length - 2 * length + 1;
    if (places < 1) {
      return;
    }
    int low = random.nextInt(places);
    int high = low + length + random.nextInt(places - low);
    byte[] kept = new byte[length];
    System.arraycopy(data, low, kept, 0, length);
    System.arraycopy(data, high, data, low, length);
    System.arraycopy(kept, 0, data, high, length);
  }

  private static byte[] withZeroedPage(byte[] original, int page) {
    byte[] data = original.clone();
    int length = pageBytes(data.length);
    Arrays.fill(data, page * length, (page + 1) * length, (byte) 0);
    return data;
  }

  private static int pageCount(int length) {
    return length / pageBytes(length);
  }

  private byte[] misdirectedWrite() {
    if (others.isEmpty()) {
      byte[] data = new byte[original.length];
      random.nextBytes(data);
      return data;
    }
    return overwrite(original, others.get(random.nextInt(others.size())));
  }

  private static byte[] overwrite(byte[] original, byte[] other) {
    byte[] data = original.clone();
    System.arraycopy(other, 0, data, 0, Math.min(other.length, data.length));
    return data;
  }

  /**
   * Every error of this kind that changes the bytes, each with equal probability; empty when there
   * are too many to count.
   */
  static List<byte[]> allErrors(byte[] original, ErrorKind kind, List<byte[]> others) {
    Stream<byte[]> all = Stream.empty();
    if (kind == ErrorKind.ZEROED_PAGE && original.length <= FEW_BYTES) {
      all =
          IntStream.range(0, pageCount(original.length))
              .mapToObj(page -> withZeroedPage(original, page));
    } else if (kind == ErrorKind.MISDIRECTED_WRITE
        && (long) others.size() * original.length <= FEW_BYTES) {
      all = others.stream().map(other -> overwrite(original, other));
    }
    return all.filter(data -> !Arrays.equals(data, original)).toList();
  }
}
