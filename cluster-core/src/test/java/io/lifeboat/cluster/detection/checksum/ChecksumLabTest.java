package io.lifeboat.cluster.detection.checksum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChecksumLabTest {
  private static final int TRIALS = 20_000;
  private final ChecksumLab lab = ChecksumLab.ofRandomBytes(200, 3);

  private LabReport run(ErrorKind kind, int burst) {
    return lab.run(kind, burst, TRIALS, 42, 0);
  }

  private static LabReport.Row row(LabReport report, ChecksumAlgorithm algorithm) {
    return report.rows().get(algorithm.ordinal());
  }

  /** The check values of the catalogue of parametrised CRCs, FIPS 180-4 and xxHash. */
  @ParameterizedTest
  @CsvSource({
    "PARITY, 123456789, 01",
    "LONGITUDINAL_PARITY, 123456789, 31",
    "BYTE_SUM, 123456789, dd",
    "ADLER_32, 123456789, 091e01de",
    "CRC_32, 123456789, cbf43926",
    "CRC_32C, 123456789, e3069283",
    "XXH3_64, '', 2d06800538d394c2",
    "SHA_256, abc, ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
  })
  void checksumsMatchReferenceValues(ChecksumAlgorithm algorithm, String text, String expected) {
    byte[] value = algorithm.of(text.getBytes(StandardCharsets.US_ASCII));
    assertThat(HexFormat.of().formatHex(value)).isEqualTo(expected);
  }

  @Test
  void parityMissesEveryPairOfFlippedBits() {
    LabReport report = run(ErrorKind.TWO_BITS, 0);
    assertThat(report.counted()).isEqualTo(TRIALS);
    assertThat(row(report, ChecksumAlgorithm.PARITY).missed()).isEqualTo(TRIALS);
    assertThat(row(report, ChecksumAlgorithm.CRC_32).missed()).isZero();
  }

  @Test
  void everyAlgorithmDetectsSingleBitFlip() {
    assertThat(run(ErrorKind.ONE_BIT, 0).rows()).allMatch(row -> row.missed() == 0);
  }

  @Test
  void byteSumMissesAllSwaps() {
    for (ErrorKind kind : List.of(ErrorKind.SWAPPED_BYTES, ErrorKind.SWAPPED_BLOCKS)) {
      LabReport report = run(kind, 0);
      assertThat(report.counted()).isBetween(TRIALS / 2L, (long) TRIALS);
      assertThat(row(report, ChecksumAlgorithm.BYTE_SUM).missed()).isEqualTo(report.counted());
      assertThat(row(report, ChecksumAlgorithm.PARITY).missed()).isEqualTo(report.counted());
      assertThat(row(report, ChecksumAlgorithm.LONGITUDINAL_PARITY).missed())
          .isEqualTo(report.counted());
      assertThat(row(report, ChecksumAlgorithm.CRC_32C).missed()).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 8, 9, 16, 31, 32})
  void crcDetectsAllBurstsUpToItsWidth(int bits) {
    LabReport report = run(ErrorKind.BURST, bits);
    assertThat(row(report, ChecksumAlgorithm.CRC_32).missed()).isZero();
    assertThat(row(report, ChecksumAlgorithm.CRC_32C).missed()).isZero();
    assertThat(row(report, ChecksumAlgorithm.CRC_32).theory().rate()).isZero();
  }

  @ParameterizedTest
  @EnumSource(ErrorKind.class)
  void measuredMissRatesMatchTheory(ErrorKind kind) {
    int[] bursts = {1, 2, 3, 7, 8, 9, 10, 16, 17, 40};
    for (int burst : kind == ErrorKind.BURST ? bursts : new int[] {0}) {
      LabReport report = run(kind, burst);
      for (LabReport.Row row : report.rows()) {
        Double expected = row.theory().rate();
        if (expected != null) {
          double spread = 5 * Math.sqrt(expected * (1 - expected) / report.counted());
          assertThat(row.measuredRate())
              .as("%s of %s", row.name(), report)
              .isCloseTo(expected, within(spread + 1e-12));
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = ChecksumAlgorithm.class,
      names = {"CRC_32", "CRC_32C"})
  void crcDetectsAllTwoByteSwaps(ChecksumAlgorithm crc) {
    assertThat(
            TheoreticalMissRate.of(crc, ErrorKind.SWAPPED_BYTES, 0, new byte[200], List.of())
                .rate())
        .isZero();
    // Every difference of two bytes at every distance; where they stand makes no difference.
    for (int distance = 1; distance < 64; distance++) {
      byte[] sound = new byte[distance + 1];
      byte[] swapped = new byte[distance + 1];
      for (int difference = 1; difference < 256; difference++) {
        sound[0] = (byte) difference;
        swapped[distance] = (byte) difference;
        assertThat(crc.of(swapped)).isNotEqualTo(crc.of(sound));
      }
    }
  }

  @Test
  void crc32cMissesSwappedBlocksTwiceAsOftenAsChance() {
    assertThat(blocks(ChecksumAlgorithm.CRC_32, 200)).isEqualTo(Math.scalb(1.0, -32));
    assertThat(blocks(ChecksumAlgorithm.CRC_32C, 200)).isEqualTo(Math.scalb(1.0, -31));
    assertThat(blocks(ChecksumAlgorithm.CRC_32, 8)).as("blocks of four bytes").isZero();
    assertThat(blocks(ChecksumAlgorithm.CRC_32C, 7)).as("blocks of three bytes").isZero();

    // Castagnoli's polynomial without its factor x + 1, as four bytes with the lowest bit first.
    byte[] factor = {(byte) 0x00, 0, 0, 0};
    long quotient = quotientByXPlusOne(0x1_1EDC_6F41L);
    for (int power = 0; power < 32; power++) {
      if ((quotient >> (31 - power) & 1) != 0) {
        factor[power / 8] |= (byte) (1 << (power % 8));
      }
    }
    byte[] sound = new byte[40];
    byte[] swapped = new byte[40];
    System.arraycopy(factor, 0, sound, 3, 4);
    System.arraycopy(factor, 0, swapped, 30, 4);
    assertThat(ChecksumAlgorithm.CRC_32C.of(swapped))
        .as("the two")
        .isEqualTo(ChecksumAlgorithm.CRC_32C.of(sound));
    assertThat(ChecksumAlgorithm.CRC_32.of(swapped))
        .isNotEqualTo(ChecksumAlgorithm.CRC_32.of(sound));
  }

  private static double blocks(ChecksumAlgorithm algorithm, int bytes) {
    return java.util.Objects.requireNonNull(
        TheoreticalMissRate.of(algorithm, ErrorKind.SWAPPED_BLOCKS, 0, new byte[bytes], List.of())
            .rate());
  }

  private static long quotientByXPlusOne(long polynomial) {
    long rest = polynomial;
    long quotient = 0;
    for (int power = 32; power >= 1; power--) {
      if ((rest >> power & 1) != 0) {
        quotient |= 1L << (power - 1);
        rest ^= 3L << (power - 1);
      }
    }
    assertThat(rest).as("x + 1 divides it").isZero();
    return quotient;
  }

  @Test
  void computesMisdirectedWriteTheoryFromCandidateBlocks() {
    byte[] input = {1, 2, 3, 4};
    List<byte[]> others = List.of(new byte[] {4, 3, 2, 1}, new byte[] {9, 9, 9, 9}, input);
    LabReport report = new ChecksumLab(input, others).run(ErrorKind.MISDIRECTED_WRITE, 0, 10, 1, 0);
    assertThat(row(report, ChecksumAlgorithm.BYTE_SUM).theory())
        .isEqualTo(new TheoreticalMissRate(0.5, TheoreticalMissRate.Basis.COUNTED));
    assertThat(row(report, ChecksumAlgorithm.CRC_32).theory().rate()).isZero();
  }

  @Test
  void missRateOverManyPagesMatchesChance() {
    long[] missed = new long[ChecksumAlgorithm.values().length];
    for (int i = 0; i < TRIALS; i++) {
      byte[] bytes = random(i);
      new ChecksumLab(bytes, List.of())
          .countMisses(new ErrorModel(bytes, ErrorKind.ZEROED_PAGE, 0, List.of(), i), 1, missed);
    }
    assertThat(missed[ChecksumAlgorithm.PARITY.ordinal()] / (double) TRIALS)
        .isCloseTo(0.5, within(0.02));
    assertThat(missed[ChecksumAlgorithm.BYTE_SUM.ordinal()] / (double) TRIALS)
        .isCloseTo(1 / 256.0, within(0.002));
    assertThat(missed[ChecksumAlgorithm.CRC_32.ordinal()]).isZero();
  }

  private static byte[] random(int seed) {
    byte[] bytes = new byte[64];
    new java.util.SplittableRandom(seed).nextBytes(bytes);
    return bytes;
  }

  @Test
  void skipsTrialsThatLeaveDataUnchanged() {
    byte[] equal = new byte[64];
    LabReport report = new ChecksumLab(equal, List.of()).run(ErrorKind.SWAPPED_BYTES, 0, 1_000, 1);
    assertThat(report.counted()).isZero();
    assertThat(report.rows()).allMatch(row -> row.missed() == 0);
  }

  @Test
  void misdirectedWriteSubstitutesAnotherBlock() {
    byte[] input = "the record that should be here".getBytes(StandardCharsets.US_ASCII);
    byte[] permuted = "eht record that should be here".getBytes(StandardCharsets.US_ASCII);
    LabReport report =
        new ChecksumLab(input, List.of(permuted, input))
            .run(ErrorKind.MISDIRECTED_WRITE, 0, 1_000, 1);
    assertThat(report.counted()).isBetween(300L, 700L);
    assertThat(row(report, ChecksumAlgorithm.BYTE_SUM).missed()).isEqualTo(report.counted());
    assertThat(row(report, ChecksumAlgorithm.ADLER_32).missed()).isZero();
  }

  @Test
  void sameSeedProducesSameErrors() {
    assertThat(run(ErrorKind.TWO_BITS, 0).rows().stream().map(LabReport.Row::missed))
        .isEqualTo(run(ErrorKind.TWO_BITS, 0).rows().stream().map(LabReport.Row::missed).toList());
  }

  @Test
  void measuresThroughput() {
    LabReport report = lab.run(ErrorKind.ONE_BIT, 0, 1, 1);
    assertThat(report.rows())
        .allMatch(row -> row.gbPerSecond() > 0.01 && row.gbPerSecond() < 1_000);
  }

  @Test
  void rejectsInvalidArguments() {
    assertThatThrownBy(() -> new ChecksumLab(new byte[1], List.of()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> run(ErrorKind.BURST, 0)).isInstanceOf(IllegalArgumentException.class);
  }
}
