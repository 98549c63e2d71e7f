package io.lifeboat.console.ui.trend;

import io.lifeboat.console.application.state.trend.AxisScale;
import io.lifeboat.console.application.state.trend.Series;

/** Computes a chart's axis range and last value. */
final class TrendScale {
  private TrendScale() {}

  /**
   * Rounds the highest known value up to 1, 2, 5, 10, 20, 50 …, with a minimum of {@code least}.
   */
  static double axisMaximum(double least, Series... series) {
    double most = least;
    for (Series one : series) {
      for (int i = 0; i < one.size(); i++) {
        if (one.value(i) > most) {
          most = one.value(i);
        }
      }
    }
    return AxisScale.roundUp(most);
  }

  /** The last value, NaN when there is none or when it is not known. */
  static double lastValue(Series series) {
    return series.size() == 0 ? Double.NaN : series.value(series.size() - 1);
  }
}
