package io.lifeboat.console.ui.dock.timeline;

import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import java.util.ArrayList;
import java.util.List;

/** Finds the periods without a leader, which may span several terms. */
final class LeaderlessPeriods {
  private LeaderlessPeriods() {}

  /** Merges consecutive leaderless intervals. */
  static List<Interval<LeadershipSpan>> merge(List<Interval<LeadershipSpan>> intervals) {
    List<Interval<LeadershipSpan>> joined = new ArrayList<>();
    for (Interval<LeadershipSpan> next : intervals) {
      Interval<LeadershipSpan> last = joined.isEmpty() ? null : joined.getLast();
      if (last != null && isContinuation(last, next)) {
        joined.set(
            joined.size() - 1,
            new Interval<>(last.fromMicros(), next.toMicros(), next.value(), last.beganBy()));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }

  private static boolean isContinuation(
      Interval<LeadershipSpan> last, Interval<LeadershipSpan> next) {
    Long to = last.toMicros();
    return last.value().leader() == null
        && next.value().leader() == null
        && to != null
        && to == next.fromMicros();
  }
}
