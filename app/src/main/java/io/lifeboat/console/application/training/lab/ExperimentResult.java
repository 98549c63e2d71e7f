package io.lifeboat.console.application.training.lab;

import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of the laboratory.
 *
 * @param bytes how many bytes were damaged in each trial
 * @param counted how many of the requested errors changed anything
 */
public record ExperimentResult(int bytes, long counted, List<Row> rows) {
  public ExperimentResult {
    rows = List.copyOf(rows);
  }

  /**
   * One algorithm.
   *
   * @param id a stable id, for tests and styles
   * @param rate the share of errors that it missed, 0 to 1
   * @param theory the expected share according to theory, or null
   * @param source the source of the theory
   * @param gbPerSecond the speed in the same run
   */
  public record Row(
      String id,
      Text name,
      int bits,
      long missed,
      double rate,
      @Nullable Double theory,
      Text source,
      double gbPerSecond) {}
}
