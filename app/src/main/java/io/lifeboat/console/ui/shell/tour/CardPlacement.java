package io.lifeboat.console.ui.shell.tour;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;

/** Finds a place for the tour's card that leaves its subjects free. */
final class CardPlacement {
  private static final double GAP = 8;

  /** Leaves room for the shadow at the edges of the window. */
  private static final double EDGE = 24;

  private CardPlacement() {}

  /**
   * The place that covers the least of the subjects. Of equal ones, it is the nearest to the bottom
   * right corner, so that the card's buttons move as little as possible.
   *
   * @param widths the widths that the card may take, the preferred one first
   * @param heightAt the card's height at a width
   */
  static Bounds find(
      Bounds window, List<Bounds> subjects, List<Double> widths, DoubleUnaryOperator heightAt) {
    List<Bounds> places = new ArrayList<>();
    for (double wanted : widths) {
      double width = Math.min(wanted, window.getWidth() - 2 * EDGE);
      double height = heightAt.applyAsDouble(width);
      double right = Math.max(0, window.getWidth() - width - EDGE);
      double bottom = Math.max(0, window.getHeight() - height - EDGE);
      List<Double> xs = new ArrayList<>(List.of(right));
      List<Double> ys = new ArrayList<>(List.of(bottom));
      for (Bounds subject : subjects) {
        xs.add(Math.clamp(subject.getMinX() - GAP - width, Math.min(EDGE, right), right));
        ys.add(Math.clamp(subject.getMinY() - GAP - height, Math.min(EDGE, bottom), bottom));
      }
      xs.forEach(x -> ys.forEach(y -> places.add(new BoundingBox(x, y, width, height))));
    }
    return places.stream()
        .min(
            Comparator.comparingDouble((Bounds place) -> coveredArea(place, subjects))
                .thenComparingLong(place -> -Math.round(place.getMaxX() + place.getMaxY())))
        .orElseThrow();
  }

  static double roomFor(double cardWidth) {
    return Math.ceil(cardWidth) + EDGE + GAP;
  }

  private static double coveredArea(Bounds place, List<Bounds> subjects) {
    return subjects.stream()
        .mapToDouble(subject ->
            overlap(place.getMinX(), place.getMaxX(), subject.getMinX(), subject.getMaxX())
                * overlap(place.getMinY(), place.getMaxY(), subject.getMinY(), subject.getMaxY()))
        .sum();
  }

  private static double overlap(double from, double to, double otherFrom, double otherTo) {
    return Math.max(0, Math.min(to, otherTo) - Math.max(from, otherFrom));
  }
}
