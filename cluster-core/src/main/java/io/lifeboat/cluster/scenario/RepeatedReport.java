package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.model.Failover;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of one scenario that ran several times, each time with a new cluster. In JSON it is
 * {@code {"runs": [...]}}, with each run as in {@link ScenarioReport}.
 */
public record RepeatedReport(List<ScenarioReport> runs) {
  public RepeatedReport {
    runs = List.copyOf(runs);
  }

  /** Broken if any run is broken, not known if any is not known or there is none, else holds. */
  public Verdict verdict() {
    return Verdict.overall(runs.stream().map(ScenarioReport::verdict).toList());
  }

  /** The spread over all failovers of all runs, except those whose duration is not known. */
  public Spread failovers(Function<Failover, @Nullable Double> duration) {
    return spread(runs.stream().flatMap(run -> run.failovers().stream()).map(duration));
  }

  /** The spread over all runs whose load started. */
  public Spread unavailableMs() {
    return spread(
        runs.stream()
            .map(ScenarioReport::unavailableMs)
            .filter(Objects::nonNull)
            .map(Long::doubleValue));
  }

  /** The spread over all runs. */
  public Spread notKnownOperations() {
    return spread(runs.stream().map(run -> (double) run.operations().notKnown()));
  }

  private static Spread spread(Stream<@Nullable Double> values) {
    return new Spread(values.filter(Objects::nonNull).toList());
  }

  /** The report as JSON, indented, with a trailing line break. */
  public String toJson() {
    return ScenarioReport.formatJson(this);
  }
}
