package io.lifeboat.console.ui.pages.comparison;

import io.lifeboat.console.application.scenario.comparison.ComparisonResults;
import io.lifeboat.console.application.scenario.comparison.ComparisonResults.RequestSample;
import io.lifeboat.console.application.state.timeline.AxisScale;

/**
 * The scales that all charts of a comparison share.
 *
 * @param seconds where the time axis ends
 * @param top the rate at the upper edge, per second
 */
record ServiceChartScale(double seconds, double top) {
  /** The maximum number of ticks, which leaves room for their labels. */
  private static final int MAX_TICKS = 8;

  /** Headroom above the usual rate, because queued requests are answered in bursts. */
  private static final double ABOVE_USUAL = 2;

  /**
   * Chooses a scale that fits everything except bursts of acknowledgements, which would flatten the
   * rest.
   */
  static ServiceChartScale of(ComparisonResults results) {
    double[] acknowledged =
        results.columns().stream()
            .flatMap(column -> column.moments().stream())
            .mapToDouble(RequestSample::acknowledged)
            .filter(perSecond -> perSecond > 0)
            .sorted()
            .toArray();
    double usual = acknowledged.length == 0 ? 1 : acknowledged[acknowledged.length / 2];
    double others =
        results.columns().stream()
            .flatMap(column -> column.moments().stream())
            .mapToDouble(moment -> Math.max(moment.refused(), moment.inVain()))
            .reduce(1, Math::max);
    double wanted = Math.max(others, Math.min(results.maxRate(), usual * ABOVE_USUAL));
    return new ServiceChartScale(results.maxSeconds(), AxisScale.roundUp(wanted));
  }

  /** How far apart the ticks of the time axis are, in whole seconds. */
  double tickInterval() {
    return Math.max(1, AxisScale.roundUp(seconds / MAX_TICKS));
  }

  /** The position, from 0 at the left edge to 1 at the right. */
  double x(double second) {
    return Math.clamp(second / seconds, 0, 1);
  }

  /** The position, from 0 at the lower edge to 1 at the upper one. */
  double y(double perSecond) {
    return Math.clamp(perSecond / top, 0, 1);
  }
}
