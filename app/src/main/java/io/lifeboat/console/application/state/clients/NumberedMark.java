package io.lifeboat.console.application.state.clients;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongToDoubleFunction;

/**
 * A mark with its number in a chart.
 *
 * @param x the place of its time
 * @param numberX the middle of its number, which moves aside if it would cover another
 */
public record NumberedMark(int number, ServiceMark mark, double x, double numberX) {

  /** Numbers marks in the order of time, and keeps the numbers this far apart up to the edge. */
  public static List<NumberedMark> of(
      List<ServiceMark> marks, LongToDoubleFunction axis, double right, double distance) {
    List<NumberedMark> numbered = new ArrayList<>();
    double free = Double.NEGATIVE_INFINITY;
    for (ServiceMark mark :
        marks.stream().sorted(Comparator.comparingLong(ServiceMark::atMicros)).toList()) {
      int number = numbered.size() + 1;
      double x = axis.applyAsDouble(mark.atMicros());
      double numberX = Math.min(Math.max(x, free), right - (marks.size() - number) * distance);
      numbered.add(new NumberedMark(number, mark, x, numberX));
      free = numberX + distance;
    }
    return numbered;
  }
}
