package io.lifeboat.console.application.state.failover;

import io.lifeboat.cluster.model.Failover;
import io.lifeboat.cluster.scenario.Spread;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.failover.Reading.Known;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last failovers in a table.
 *
 * @param rows the rows, newest first
 * @param spreads the distribution of each milestone; null when there are too few values
 */
public record FailoverTable(List<FailoverRow> rows, List<MilestoneDistribution> spreads) {

  /** With fewer values a median is meaningless. */
  public static final int LEAST_VALUES = 3;

  /**
   * The distribution of one milestone over all failovers, in milliseconds.
   *
   * @param count the number of known values
   * @param figures null when there are fewer than {@link #LEAST_VALUES}
   */
  public record MilestoneDistribution(
      Milestone milestone, int count, @Nullable Percentiles figures) {}

  /** Percentiles by nearest rank, so each is a measured value. */
  public record Percentiles(double medianMs, double p90Ms, double maxMs) {}

  public FailoverTable {
    rows = List.copyOf(rows);
    spreads = List.copyOf(spreads);
  }

  public static FailoverTable of(ConsoleState state) {
    List<Failover> failovers = state.failovers();
    List<FailoverRow> rows = new ArrayList<>(failovers.size());
    for (int i = failovers.size() - 1; i >= 0; i--) {
      rows.add(FailoverRow.of(failovers.get(i), i == failovers.size() - 1, state));
    }
    List<MilestoneDistribution> spreads =
        Stream.of(Milestone.values()).map(milestone -> distribution(milestone, rows)).toList();
    return new FailoverTable(rows, spreads);
  }

  private static MilestoneDistribution distribution(Milestone milestone, List<FailoverRow> rows) {
    List<Double> values = new ArrayList<>();
    for (FailoverRow row : rows) {
      if (row.reading(milestone) instanceof Known(double ms)) {
        values.add(ms);
      }
    }
    Spread spread = new Spread(values);
    Percentiles figures =
        values.size() < LEAST_VALUES
            ? null
            : new Percentiles(
                spread.median().orElseThrow(),
                spread.p90().orElseThrow(),
                spread.max().orElseThrow());
    return new MilestoneDistribution(milestone, values.size(), figures);
  }
}
