package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.model.RequestCounts;
import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.cluster.scenario.ServiceMoment;
import io.lifeboat.cluster.scenario.ServiceSecond;
import io.lifeboat.cluster.scenario.StepReport;
import io.lifeboat.console.application.state.clients.ServiceBar;
import io.lifeboat.console.application.state.clients.ServiceHistory;
import io.lifeboat.console.application.state.clients.ServiceMark;
import io.lifeboat.console.application.text.ComparisonMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a comparison for the window.
 *
 * @param policy the degradation policy, where degradation was enabled; null for the built-in one
 */
public record ComparisonResults(
    String scenario,
    long seed,
    @Nullable String policy,
    boolean isSimulated,
    List<Column> columns,
    List<RingTimeline> rings) {
  private static final double MS_PER_SECOND = 1_000;
  private static final long MICROS_PER_MS = 1_000;
  private static final long SECOND_MICROS = 1_000_000;

  public ComparisonResults {
    columns = List.copyOf(columns);
    rings = List.copyOf(rings);
  }

  /** The rows of the table. */
  public List<ComparisonMetric> figures() {
    return Stream.of(ComparisonMetric.values())
        .filter(metric -> !rings.isEmpty() || !metric.isAlgorithmSpecific())
        .toList();
  }

  /**
   * One run.
   *
   * @param figures the measured figures
   * @param verdict the verdict of the scenario's own checks
   * @param obstacle one sentence that explains why the run did not take place; null when it did
   * @param seconds how long the load and the steps took
   * @param clients what the clients got, on the time axis that all runs share
   * @param hasPlannedMarks whether the report has only the steps' planned times, which can be too
   *     early
   */
  public record Column(
      String name,
      Map<ComparisonMetric, Number> figures,
      ComparisonMsg verdict,
      @Nullable String obstacle,
      double seconds,
      ServiceHistory clients,
      boolean hasPlannedMarks) {
    public Column {
      figures = Map.copyOf(figures);
    }
  }

  /** Converts a report. */
  public static ComparisonResults of(ComparisonReport report) {
    long longestMs =
        report.runs().stream().mapToLong(run -> run.report().durationMs()).max().orElse(0);
    long spanMicros = Math.max(SECOND_MICROS, longestMs * MICROS_PER_MS);
    return new ComparisonResults(
        report.scenario(),
        report.seed(),
        report.policy(),
        report.isSimulated(),
        report.runs().stream().map(run -> column(run, spanMicros)).toList(),
        report.runs().stream().flatMap(run -> RingTimeline.of(run).stream()).toList());
  }

  private static Column column(ComparedRun run, long spanMicros) {
    Map<ComparisonMetric, Number> figures = new EnumMap<>(ComparisonMetric.class);
    for (ComparisonMetric metric : ComparisonMetric.values()) {
      Number value = metric.of(run);
      if (value != null) {
        figures.put(metric, value);
      }
    }
    return new Column(
        run.variant().name(),
        figures,
        switch (run.report().verdict()) {
          case HOLDS -> ComparisonMsg.VERDICT_HOLDS;
          case BROKEN -> ComparisonMsg.VERDICT_BROKEN;
          case NOT_KNOWN -> ComparisonMsg.VERDICT_NOT_KNOWN;
        },
        run.report().obstacle(),
        run.report().durationMs() / MS_PER_SECOND,
        ServiceHistory.ofPeriods(spanMicros, periods(run), marks(run), run.offered() != null),
        run.stepTimesMs() == null && !run.report().steps().isEmpty());
  }

  private static List<ServiceBar> periods(ComparedRun run) {
    List<ServiceSecond> offered = run.offered();
    if (offered != null) {
      return offered.stream().map(ComparisonResults::period).toList();
    }
    // Requests do not matter while the replicas catch up after the load.
    return run.service().stream()
        .filter(each -> each.atMs() - each.periodMs() < run.report().durationMs())
        .map(ComparisonResults::periodByEndTime)
        .toList();
  }

  private static ServiceBar period(ServiceSecond second) {
    long from = second.fromMs() * MICROS_PER_MS;
    return new ServiceBar(
        from, from + SECOND_MICROS, second.counts(), second.late(), second.retries());
  }

  /** Older reports say only how many requests ended in a period. */
  private static ServiceBar periodByEndTime(ServiceMoment moment) {
    long ended = moment.acknowledged() + moment.refused() + moment.inVain();
    return new ServiceBar(
        (moment.atMs() - moment.periodMs()) * MICROS_PER_MS,
        moment.atMs() * MICROS_PER_MS,
        new RequestCounts(ended, moment.acknowledged(), 0, moment.refused(), 0, moment.inVain(), 0),
        0,
        0);
  }

  /** A step that was never carried out has no mark. */
  private static List<ServiceMark> marks(ComparedRun run) {
    Map<Integer, Long> times = run.stepTimesMs();
    List<ServiceMark> marks = new ArrayList<>();
    for (StepReport step : run.report().steps()) {
      Long atMs = times == null ? Long.valueOf(step.atMs()) : times.get(step.step());
      if (atMs != null) {
        Text label = Text.of(ComparisonMsg.CHART_STEP, step.word(), atMs / MS_PER_SECOND);
        marks.add(new ServiceMark(atMs * MICROS_PER_MS, ServiceMark.Kind.COMMAND, label));
      }
    }
    return marks;
  }

  /** Whether any mark has only its planned time. */
  public boolean hasPlannedMarks() {
    return columns.stream().anyMatch(Column::hasPlannedMarks);
  }

  /** The length of the longest run in seconds; at least one, for the axis. */
  public double maxSeconds() {
    return columns.stream().mapToDouble(Column::seconds).reduce(1, Math::max);
  }

  /** The end of the axis of rates that all charts share. */
  public double scale() {
    return columns.stream().mapToDouble(column -> column.clients().scale()).reduce(1, Math::max);
  }
}
