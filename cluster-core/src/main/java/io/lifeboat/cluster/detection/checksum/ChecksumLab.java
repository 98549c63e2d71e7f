package io.lifeboat.cluster.detection.checksum;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Damages bytes many times with one kind of error, and counts how many of these errors each
 * algorithm misses. All algorithms get the same errors. Also measures the speed of each algorithm
 * in the same run. An error that changes nothing does not count.
 */
public final class ChecksumLab {
  public static final int MAX_BURST_BITS = 4096;
  private static final int BLOCK = 1 << 20;
  private static final int ROUNDS = 5;
  private static final long ROUND_NS = 12_000_000;

  private final byte[] input;
  private final List<byte[]> others;

  /**
   * A laboratory for these bytes.
   *
   * @param input at least two bytes
   * @param others what a misdirected write puts there; if empty, random bytes
   */
  public ChecksumLab(byte[] input, List<byte[]> others) {
    if (input.length < 2) {
      throw new IllegalArgumentException("two bytes at least, not " + input.length);
    }
    this.input = input.clone();
    this.others = others.stream().map(byte[]::clone).toList();
  }

  /** A laboratory for random bytes. */
  public static ChecksumLab ofRandomBytes(int bytes, long seed) {
    byte[] drawn = new byte[bytes];
    new SplittableRandom(seed).nextBytes(drawn);
    return new ChecksumLab(drawn, List.of());
  }

  /**
   * Runs the trials.
   *
   * @param burstBits for bursts 1 to {@value #MAX_BURST_BITS}
   * @param seed equal seeds produce equal errors
   */
  public LabReport run(ErrorKind kind, int burstBits, long trials, long seed) {
    return run(kind, burstBits, trials, seed, ROUND_NS);
  }

  /**
   * Runs the trials and measures the speeds for a given time.
   *
   * @param roundNanos the time for each algorithm in each round; at least one block is computed
   */
  LabReport run(ErrorKind kind, int burstBits, long trials, long seed, long roundNanos) {
    if (kind == ErrorKind.BURST && (burstBits < 1 || burstBits > MAX_BURST_BITS)) {
      throw new IllegalArgumentException("a burst of 1 to 4096 bits, not " + burstBits);
    }
    int burst = kind == ErrorKind.BURST ? Math.min(burstBits, input.length * Byte.SIZE) : 0;
    ChecksumAlgorithm[] algorithms = ChecksumAlgorithm.values();
    long[] missed = new long[algorithms.length];
    long counted = countMisses(new ErrorModel(input, kind, burst, others, seed), trials, missed);
    double[] speeds = measureSpeeds(algorithms, roundNanos);
    List<LabReport.Row> rows = new ArrayList<>();
    for (int i = 0; i < algorithms.length; i++) {
      ChecksumAlgorithm algorithm = algorithms[i];
      rows.add(
          new LabReport.Row(
              algorithm,
              algorithm.label(),
              algorithm.bits(),
              missed[i],
              counted == 0 ? 0 : missed[i] / (double) counted,
              TheoreticalMissRate.of(algorithm, kind, burst, input, others),
              speeds[i]));
    }
    return new LabReport(kind, burst, input.length, trials, counted, seed, rows);
  }

  /**
   * Counts the errors that each algorithm misses.
   *
   * @param missed the counts, in the order of the algorithms
   * @return how many errors changed anything
   */
  long countMisses(ErrorModel errors, long trials, long[] missed) {
    ChecksumAlgorithm[] algorithms = ChecksumAlgorithm.values();
    byte[][] original = new byte[algorithms.length][];
    for (int i = 0; i < algorithms.length; i++) {
      original[i] = algorithms[i].of(input);
    }
    long counted = 0;
    for (long trial = 0; trial < trials; trial++) {
      byte[] damaged = errors.next();
      if (Arrays.equals(damaged, input)) {
        continue;
      }
      counted++;
      for (int i = 0; i < algorithms.length; i++) {
        if (Arrays.equals(algorithms[i].of(damaged), original[i])) {
          missed[i]++;
        }
      }
    }
    return counted;
  }

  /**
   * The best of several rounds. All algorithms run in every round, so that they are measured under
   * the same conditions.
   */
  private double[] measureSpeeds(ChecksumAlgorithm[] algorithms, long roundNanos) {
    byte[] block = new byte[BLOCK];
    for (int at = 0; at < BLOCK; at += input.length) {
      System.arraycopy(input, 0, block, at, Math.min(input.length, BLOCK - at));
    }
    double[] best = new double[algorithms.length];
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < algorithms.length; i++) {
        best[i] = Math.max(best[i], measureSpeed(algorithms[i], block, roundNanos));
      }
    }
    return best;
  }

  private static double measureSpeed(ChecksumAlgorithm algorithm, byte[] block, long roundNanos) {
    long bytes = 0;
    long began = System.nanoTime();
    long now = began;
    byte changing = 0;
    while (now - began < roundNanos) {
      // The result becomes part of the next block, so that the compiler cannot remove a call.
      block[0] ^= changing;
      changing = algorithm.of(block)[0];
      bytes += block.length;
      now = System.nanoTime();
    }
    return bytes / (double) (now - began);
  }
}
