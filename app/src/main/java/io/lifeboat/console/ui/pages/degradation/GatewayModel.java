package io.lifeboat.console.ui.pages.degradation;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.BreakerView;
import io.lifeboat.cluster.model.PriorityFigures;
import io.lifeboat.console.application.state.DegradationState.GatewaySample;
import io.lifeboat.console.application.state.DegradationState.GatewayState;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of the gateway page.
 *
 * @param breaker null while it is not known
 * @param figures null while none are reported
 */
record GatewayModel(@Nullable BreakerView breaker, @Nullable Statistics figures) {
  private static final double MICROS_PER_MS = 1_000.0;
  private static final double MS_PER_SECOND = 1_000.0;

  /** A queue shorter than this does not fill its bar. */
  private static final int LEAST_SCALE = 16;

  /**
   * The statistics of one priority.
   *
   * @param share the queue length relative to the longest queue, from 0 to 1
   * @param p99Ms null if no request was answered
   */
  record Row(PriorityFigures of, double share, @Nullable Double p99Ms) {}

  /** The figures of the latest period, most important priority first. */
  record Statistics(
      List<Row> rows, int inFlight, int limit, double retriesPerSecond, int retryBudget) {
    double inFlightShare() {
      return limit == 0 ? 0 : Math.min(1, (double) inFlight / limit);
    }
  }

  static GatewayModel of(GatewayState gateway) {
    return new GatewayModel(
        gateway.breaker(),
        gateway
            .latest()
            .map(GatewaySample::figures)
            .filter(Fact.GatewayFigures::hasLimits)
            .map(GatewayModel::figures)
            .orElse(null));
  }

  private static Statistics figures(Fact.GatewayFigures reported) {
    double perSecond = reported.periodMs() > 0 ? MS_PER_SECOND / reported.periodMs() : 0;
    int longest =
        Math.max(
            LEAST_SCALE,
            reported.priorities().stream().mapToInt(PriorityFigures::waiting).max().orElse(0));
    List<Row> rows =
        reported.priorities().stream()
            .sorted(Comparator.comparing(PriorityFigures::priority))
            .map(
                of ->
                    new Row(
                        of,
                        (double) of.waiting() / longest,
                        of.answered() == 0 ? null : (Double) (of.p99Micros() / MICROS_PER_MS)))
            .toList();
    return new Statistics(
        rows,
        reported.inFlight(),
        reported.inFlightLimit(),
        reported.retries() * perSecond,
        reported.retryBudget());
  }
}
