package io.lifeboat.console.application.http;

import io.lifeboat.console.application.state.timeline.Interval;
import io.lifeboat.console.application.state.timeline.LeadershipSpan;
import io.lifeboat.console.application.state.timeline.TimelineState;

/** Counts the leaders after the first. The timeline forgets old ones, but a counter never falls. */
final class LeaderChangeCounter {
  private long countedSequence = -1;
  private long term = -1;
  private long leaders;

  synchronized long count(TimelineState timeline) {
    for (Interval<LeadershipSpan> span : timeline.leadership().within(0, Long.MAX_VALUE)) {
      if (span.beganBy() > countedSequence
          && span.value().leader() != null
          && span.value().term() != term) {
        countedSequence = span.beganBy();
        term = span.value().term();
        leaders++;
      }
    }
    return Math.max(0, leaders - 1);
  }
}
