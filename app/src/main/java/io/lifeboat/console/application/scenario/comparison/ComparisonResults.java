package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.scenario.ComparedRun;
import io.lifeboat.cluster.scenario.ComparisonReport;
import io.lifeboat.cluster.scenario.ServiceMoment;
import io.lifeboat.cluster.scenario.StepReport;
import io.lifeboat.console.application.text.ComparisonMsg;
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
    List<Column> columns,
    List<RingTimeline> rings) {
  private static final double MS_PER_SECOND = 1_000;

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
   */
  public record Column(
      String name,
      Map<ComparisonMetric, Number> figures,
      ComparisonMsg verdict,
      @Nullable String obstacle,
      double seconds,
      List<RequestSample> moments,
      List<Mark> steps) {
    public Column {
      figures = Map.copyOf(figures);
      moments = List.copyOf(moments);
      steps = List.copyOf(steps);
    }
  }

  /**
   * How client requests ended between two times, in seconds after the start of the scenario.
   *
   * @param acknowledged per second, like the others
   * @param inVain failed or not answered
   */
  public record RequestSample(
      double from, double to, double acknowledged, double refused, double inVain) {}

  /**
   * A step, and its time in seconds after the start of the scenario.
   *
   * @param planned whether the report has only the planned time, which can be too early
   */
  public record Mark(double at, String word, boolean planned) {}

  /** Converts a report. */
  public static ComparisonResults of(ComparisonReport report) {
    return new ComparisonResults(
        report.scenario(),
        report.seed(),
        report.policy(),
        report.runs().stream().map(ComparisonResults::column).toList(),
        report.runs().stream().flatMap(run -> RingTimeline.of(run).stream()).toList());
  }

  private static Column column(ComparedRun run) {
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
        moments(run),
        marks(run));
  }

  /** Covers only the load phase, because requests do not matter while the replicas catch up. */
  private static List<RequestSample> moments(ComparedRun run) {
    List<RequestSample> moments = new ArrayList<>();
    for (ServiceMoment each : run.service()) {
      double from = Math.max(0, (each.atMs() - each.periodMs()) / MS_PER_SECOND);
      if (each.atMs() - each.periodMs() < run.report().durationMs()) {
        double perSecond = MS_PER_SECOND / each.periodMs();
        moments.add(
            new RequestSample(
                from,
                each.atMs() / MS_PER_SECOND,
                each.acknowledged() * perSecond,
                each.refused() * perSecond,
                each.inVain() * perSecond));
      }
    }
    return moments;
  }

  /** A step that was never carried out has no mark. */
  private static List<Mark> marks(ComparedRun run) {
    Map<Integer, Long> times = run.stepTimesMs();
    List<Mark> marks = new ArrayList<>();
    for (StepReport step : run.report().steps()) {
      Long atMs = times == null ? Long.valueOf(step.atMs()) : times.get(step.step());
      if (atMs != null) {
        marks.add(new Mark(atMs / MS_PER_SECOND, step.word(), times == null));
      }
    }
    return marks;
  }

  /** Whether any mark has only its planned time. */
  public boolean hasPlannedMarks() {
    return columns.stream().flatMap(column -> column.steps().stream()).anyMatch(Mark::planned);
  }

  /** The length of the longest run in seconds; at least one, for the axis. */
  public double maxSeconds() {
    return columns.stream().mapToDouble(Column::seconds).reduce(1, Math::max);
  }

  /** The highest rate in any run; at least one, for the axis. */
  public double maxRate() {
    double most = 1;
    for (Column column : columns) {
      for (RequestSample moment : column.moments()) {
        most = Math.max(most, Math.max(moment.acknowledged(), moment.refused()));
        most = Math.max(most, moment.inVain());
      }
    }
    return most;
  }
}
