package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonResults.Column;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Says what differed most between the compared clusters. */
public final class ComparisonSummary {
  private static final int MAX_SENTENCES = 2;

  /**
   * A figure in which less is better. Two runs of one cluster differ too, so a difference counts
   * only if it reaches both limits.
   *
   * @param words takes the name and value of the worst cluster, then those of the best
   */
  private record Criterion(
      ComparisonMsg words, double leastGap, double leastRatio, List<ComparisonMetric> summands) {
    Criterion(ComparisonMsg words, double leastGap, double leastRatio, ComparisonMetric metric) {
      this(words, leastGap, leastRatio, List.of(metric));
    }

    Optional<Text> describe(List<Column> columns) {
      ToDoubleFunction<Column> value =
          column ->
              summands.stream()
                  .mapToDouble(
                      metric -> Objects.requireNonNull(column.figures().get(metric)).doubleValue())
                  .sum();
      List<Column> measured =
          columns.stream()
              .filter(column -> column.figures().keySet().containsAll(summands))
              .sorted(Comparator.comparingDouble(value))
              .toList();
      if (measured.isEmpty()) {
        return Optional.empty();
      }
      double best = value.applyAsDouble(measured.getFirst());
      double worst = value.applyAsDouble(measured.getLast());
      if (worst - best < leastGap || worst < best * leastRatio) {
        return Optional.empty();
      }
      return Optional.of(
          Text.of(
              words,
              measured.getLast().name(),
              argument(worst),
              measured.getFirst().name(),
              argument(best)));
    }

    private double argument(double value) {
      return words == ComparisonMsg.DIFFERS_UNAVAILABLE ? value / 1_000 : value;
    }
  }

  /** The most serious come first. */
  private static final List<Criterion> CRITERIA =
      List.of(
          new Criterion(ComparisonMsg.DIFFERS_LOST, 1, 1, ComparisonMetric.LOST),
          new Criterion(ComparisonMsg.DIFFERS_WRONG, 1, 1, ComparisonMetric.WRONG),
          new Criterion(
              ComparisonMsg.DIFFERS_CRITICAL_NOT_SERVED,
              10,
              1.5,
              ComparisonMetric.CRITICAL_NOT_SERVED),
          new Criterion(
              ComparisonMsg.DIFFERS_NOT_SERVED,
              10,
              1.5,
              List.of(
                  ComparisonMetric.REFUSED,
                  ComparisonMetric.FAILED,
                  ComparisonMetric.NOT_KNOWN,
                  ComparisonMetric.NOT_SENT)),
          new Criterion(ComparisonMsg.DIFFERS_UNAVAILABLE, 500, 1.5, ComparisonMetric.UNAVAILABLE),
          new Criterion(
              ComparisonMsg.DIFFERS_IN_VAIN,
              10,
              1.5,
              List.of(ComparisonMetric.FAILED, ComparisonMetric.NOT_KNOWN)),
          new Criterion(ComparisonMsg.DIFFERS_REFUSED, 10, 1.5, ComparisonMetric.REFUSED),
          new Criterion(ComparisonMsg.DIFFERS_BEHIND, 1, 1.5, ComparisonMetric.BEHIND),
          new Criterion(ComparisonMsg.DIFFERS_P99, 100, 2, ComparisonMetric.P99));

  private ComparisonSummary() {}

  /** Empty unless at least two of the runs took place. */
  public static Optional<Text> of(ComparisonResults results) {
    List<Column> run =
        results.columns().stream().filter(column -> column.obstacle() == null).toList();
    if (run.size() < 2) {
      return Optional.empty();
    }
    Stream<Text> figures =
        CRITERIA.stream().flatMap(each -> each.describe(run).stream()).limit(MAX_SENTENCES);
    return Stream.concat(figures, describeChecks(run).stream())
        .reduce((first, second) -> Wording.joinSentences(first, second))
        .or(() -> Optional.of(Text.of(ComparisonMsg.DIFFERS_NOT)));
  }

  private static Optional<Text> describeChecks(List<Column> columns) {
    List<Text> broken =
        columns.stream()
            .filter(column -> column.verdict() == ComparisonMsg.VERDICT_BROKEN)
            .map(column -> Text.of(ComparisonMsg.QUOTED, column.name()))
            .toList();
    return broken.isEmpty() || broken.size() == columns.size()
        ? Optional.empty()
        : Optional.of(Text.of(ComparisonMsg.DIFFERS_CHECKS, broken));
  }
}
