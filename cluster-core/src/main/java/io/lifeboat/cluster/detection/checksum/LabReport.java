package io.lifeboat.cluster.detection.checksum;

import java.util.List;

/**
 * The measurements of the laboratory.
 *
 * @param burstBits the length of a burst; 0 for other errors
 * @param inputBytes the length of the damaged data
 * @param asked how many errors were requested
 * @param counted how many of them changed the data; only these count as errors
 */
public record LabReport(
    ErrorKind error,
    int burstBits,
    int inputBytes,
    long asked,
    long counted,
    long seed,
    List<Row> rows) {

  public LabReport {
    rows = List.copyOf(rows);
  }

  /**
   * The results of one algorithm.
   *
   * @param missed how many errors did not change the checksum
   * @param gbPerSecond gigabytes (10^9) a second over blocks of 1 MiB, measured in this run
   */
  public record Row(
      ChecksumAlgorithm algorithm,
      String name,
      int bits,
      long missed,
      double measuredRate,
      TheoreticalMissRate theory,
      double gbPerSecond) {}
}
