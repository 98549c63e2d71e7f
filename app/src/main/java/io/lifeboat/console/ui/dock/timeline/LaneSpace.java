package io.lifeboat.console.ui.dock.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;

/** The stretches of one lane that are taken, so that nothing is drawn over a word or a mark. */
final class LaneSpace {
  private record Stretch(double from, double to) {}

  private final List<Stretch> taken = new ArrayList<>();

  void take(double from, double to) {
    taken.add(new Stretch(from, to));
  }

  boolean isFree(double from, double to) {
    return taken.stream().noneMatch(each -> each.from < to && from < each.to);
  }

  /** The first place between two edges at which something of this width is clear of all else. */
  OptionalDouble find(double from, double to, double width) {
    taken.sort(Comparator.comparingDouble(Stretch::from));
    double x = from;
    for (Stretch each : taken) {
      if (each.from < x + width) {
        x = Math.max(x, each.to);
      }
    }
    return x + width <= to ? OptionalDouble.of(x) : OptionalDouble.empty();
  }
}
