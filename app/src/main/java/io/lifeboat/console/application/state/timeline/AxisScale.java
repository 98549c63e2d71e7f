package io.lifeboat.console.application.state.timeline;

/** Chooses round numbers for the ends and ticks of axes. */
public final class AxisScale {
  private AxisScale() {}

  /** Rounds a positive value up to 1, 2, 5, 10, 20, 50 … */
  public static double roundUp(double value) {
    double decade = Math.pow(10, Math.floor(Math.log10(value)));
    for (double step : new double[] {1, 2, 5}) {
      if (value <= step * decade * 1.000001) {
        return step * decade;
      }
    }
    return 10 * decade;
  }
}
