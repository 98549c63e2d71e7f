package io.lifeboat.console.ui.pages.degradation.traffic;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The vertical places of the bars on both sides of the picture. A bar has room for its label,
 * however thin it is.
 *
 * @param scale pixels for one request a second
 * @param left the centres of the priorities' bars
 * @param right the centres of the outcomes' bars
 */
record FlowLayout(double scale, List<Double> left, List<Double> right) {
  /** A light load is drawn thin, so that an overload looks like one. */
  private static final double MIN_FULL_RATE = 400;

  static FlowLayout of(
      List<Double> sources,
      List<Double> sinks,
      double height,
      double labelHeight,
      double maxScale) {
    double scale =
        Math.min(
            maxScale, Math.min(fit(sources, height, labelHeight), fit(sinks, height, labelHeight)));
    return new FlowLayout(
        scale,
        centres(sources, scale, height, labelHeight),
        centres(sinks, scale, height, labelHeight));
  }

  private static double fit(List<Double> rates, double height, double labelHeight) {
    double total = rates.stream().mapToDouble(rate -> rate).sum();
    double scale = 0.82 * height / Math.max(MIN_FULL_RATE, total);
    for (int step = 0; step < 20 && room(rates, scale, labelHeight) > 0.96 * height; step++) {
      scale *= 0.93;
    }
    return scale;
  }

  private static double room(List<Double> rates, double scale, double labelHeight) {
    return rates.stream().mapToDouble(rate -> Math.max(labelHeight, rate * scale)).sum();
  }

  private static List<Double> centres(
      List<Double> rates, double scale, double height, double labelHeight) {
    double gap = (height - room(rates, scale, labelHeight)) / rates.size();
    List<Double> centres = new ArrayList<>();
    double top = gap / 2;
    for (double rate : rates) {
      double slot = Math.max(labelHeight, rate * scale);
      centres.add(top + slot / 2);
      top += slot + gap;
    }
    return centres;
  }

  /** Whether the other one differs so little that the labels need not move. */
  boolean isCloseTo(FlowLayout other, double pixels) {
    return right.size() == other.right.size()
        && Math.abs(scale - other.scale) < 0.1 * scale
        && IntStream.range(0, left.size())
            .allMatch(i -> Math.abs(left.get(i) - other.left.get(i)) < pixels)
        && IntStream.range(0, right.size())
            .allMatch(i -> Math.abs(right.get(i) - other.right.get(i)) < pixels);
  }
}
