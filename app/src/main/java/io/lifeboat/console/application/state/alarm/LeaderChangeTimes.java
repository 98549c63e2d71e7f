package io.lifeboat.console.application.state.alarm;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.fact.FactRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The times of the last leader changes. The first leader of a run does not count. A leader that is
 * elected again does, because clients were interrupted.
 */
record LeaderChangeTimes(long highestTerm, List<Long> lastMicros) {
  private static final int TOO_MANY = 3;
  private static final long WINDOW_MICROS = 60_000_000;

  static final LeaderChangeTimes NONE = new LeaderChangeTimes(0, List.of());

  LeaderChangeTimes next(FactRecord record) {
    if (record.fact() instanceof Fact.HistoryRestarted) {
      return NONE;
    }
    if (!(record.fact() instanceof Fact.LeaderElected elected) || elected.term() <= highestTerm) {
      return this;
    }
    if (highestTerm == 0) {
      return new LeaderChangeTimes(elected.term(), List.of());
    }
    List<Long> all = new ArrayList<>(lastMicros);
    all.add(record.atMicros());
    return new LeaderChangeTimes(
        elected.term(), List.copyOf(all.subList(Math.max(0, all.size() - TOO_MANY), all.size())));
  }

  /** Ignores leader changes during startup, because they interrupt no client. */
  LeaderChangeTimes nextDuringStartup(FactRecord record) {
    LeaderChangeTimes next = next(record);
    return next.lastMicros.isEmpty() ? next : new LeaderChangeTimes(next.highestTerm, List.of());
  }

  /**
   * The time at which "three leader changes within a minute" stops being true. It may be in the
   * past.
   */
  long tooManyUntilMicros() {
    return lastMicros.size() < TOO_MANY ? Long.MIN_VALUE : lastMicros.getFirst() + WINDOW_MICROS;
  }
}
