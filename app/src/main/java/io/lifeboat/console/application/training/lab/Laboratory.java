package io.lifeboat.console.application.training.lab;

import io.lifeboat.cluster.detection.checksum.ChecksumAlgorithm;
import io.lifeboat.cluster.detection.checksum.ChecksumLab;
import io.lifeboat.cluster.detection.checksum.LabReport;
import io.lifeboat.cluster.detection.checksum.TheoreticalMissRate;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.EnumNames;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs experiments on a separate thread, because they take seconds.
 *
 * @param executor runs the trials; never the window's thread
 */
public record Laboratory(Executor executor) {
  /** More trials would take minutes. */
  public static final long MAX_TRIALS = 1_000_000;

  private static final KeysByName<TheoreticalMissRate.Basis> BASES =
      KeysByName.of(TheoreticalMissRate.Basis.class, DetectionMsg.class, "lab-*");

  /** Creates a laboratory that uses a daemon thread for each run. */
  public static Laboratory withDaemonThreads() {
    return new Laboratory(task -> Thread.ofPlatform().daemon().name("laboratory").start(task));
  }

  /**
   * Runs an experiment and passes on the result, on the thread of the trials.
   *
   * @throws IllegalArgumentException with fewer than two bytes, or too many trials
   */
  public void run(ExperimentSettings question, Consumer<ExperimentResult> then) {
    byte[] bytes = HexFormat.of().parseHex(question.bytes());
    if (bytes.length < 2 || question.trials() < 1 || question.trials() > MAX_TRIALS) {
      throw new IllegalArgumentException(bytes.length + " bytes, " + question.trials() + " trials");
    }
    ChecksumLab lab =
        new ChecksumLab(bytes, question.others().stream().map(HexFormat.of()::parseHex).toList());
    executor.execute(() -> then.accept(runExperiment(question, lab)));
  }

  /** One algorithm's checksums of a text before and after a change, in hexadecimal digits. */
  public record Comparison(Text name, int bits, String stored, String computed) {
    public boolean differs() {
      return !stored.equals(computed);
    }
  }

  /** Compares two texts with one algorithm of each family, from the weakest to the strongest. */
  public static List<Comparison> compare(String written, String read) {
    return Stream.of(
            ChecksumAlgorithm.PARITY,
            ChecksumAlgorithm.BYTE_SUM,
            ChecksumAlgorithm.CRC_32,
            ChecksumAlgorithm.SHA_256)
        .map(each ->
            new Comparison(name(each), each.bits(), digits(each, written), digits(each, read)))
        .toList();
  }

  private static String digits(ChecksumAlgorithm algorithm, String text) {
    String digits = HexFormat.of().formatHex(algorithm.of(text.getBytes(StandardCharsets.UTF_8)));
    return algorithm.bits() == 1 ? digits.substring(1) : digits;
  }

  private static ExperimentResult runExperiment(ExperimentSettings question, ChecksumLab lab) {
    LabReport report =
        lab.run(question.error().kind(), question.burstBits(), question.trials(), question.seed());
    return new ExperimentResult(
        report.inputBytes(),
        report.counted(),
        report.rows().stream()
            .map(row ->
                new ExperimentResult.Row(
                    EnumNames.kebabCase(row.algorithm()),
                    name(row.algorithm()),
                    row.bits(),
                    row.missed(),
                    row.measuredRate(),
                    row.theory().rate(),
                    BASES.text(row.theory().ground()),
                    row.gbPerSecond()))
            .toList());
  }

  private static Text name(ChecksumAlgorithm algorithm) {
    return switch (algorithm) {
      case PARITY -> Text.of(DetectionMsg.LAB_PARITY);
      case LONGITUDINAL_PARITY -> Text.of(DetectionMsg.LAB_LONGITUDINAL_PARITY);
      case BYTE_SUM -> Text.of(DetectionMsg.LAB_BYTE_SUM);
      case ADLER_32, CRC_32, CRC_32C, XXH3_64, SHA_256 ->
          Text.of(DetectionMsg.LAB_NAME, algorithm.label());
    };
  }
}
