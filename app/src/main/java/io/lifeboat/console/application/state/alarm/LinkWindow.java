package io.lifeboat.console.application.state.alarm;

import org.jspecify.annotations.Nullable;

/** The counting periods of one link in a time window, with their sums. Immutable. */
final class LinkWindow {
  static final LinkWindow EMPTY = new LinkWindow(new Period[0]);

  private static final int TIMED_PERIODS = 2;

  private final Period[] periods;
  private final long sent;
  private final long lost;

  /** How many periods have a response time, and the sum of these times. */
  private final int timedPeriods;

  private final long timedMicros;

  /** One counting period. */
  record Period(long atMicros, long sent, long lost, @Nullable Long rttMicros) {}

  private LinkWindow(Period[] periods) {
    long allSent = 0;
    long allLost = 0;
    int count = 0;
    long micros = 0;
    for (Period period : periods) {
      allSent += period.sent;
      allLost += period.lost;
      if (period.rttMicros != null) {
        count++;
        micros += period.rttMicros;
      }
    }
    this.periods = periods;
    this.sent = allSent;
    this.lost = allLost;
    this.timedPeriods = count;
    this.timedMicros = micros;
  }

  /** The window from its first period after this time, with another period if there is one. */
  LinkWindow next(long fromMicros, @Nullable Period added) {
    int first = 0;
    while (first < periods.length && periods[first].atMicros <= fromMicros) {
      first++;
    }
    if (first == 0 && added == null) {
      return this;
    }
    int kept = periods.length - first;
    Period[] next = new Period[added == null ? kept : kept + 1];
    System.arraycopy(periods, first, next, 0, kept);
    if (added != null) {
      next[kept] = added;
    }
    return new LinkWindow(next);
  }

  boolean isEmpty() {
    return periods.length == 0;
  }

  /** The end of the last period. The window must not be empty. */
  long lastMicros() {
    return periods[periods.length - 1].atMicros;
  }

  /** The average response time, or -1 when it is not known. */
  long averageResponseMicros() {
    return timedPeriods == 0 ? -1 : timedMicros / timedPeriods;
  }

  /** Whether at least this many messages, and at least this share of them, were lost. */
  boolean hasLossOfAtLeast(int atLeast, int percent) {
    return lost >= atLeast && lost * 100 >= sent * percent;
  }

  /** Whether the average response time is longer than this. */
  boolean isSlowerThan(long micros) {
    return timedPeriods >= TIMED_PERIODS && micros > 0 && timedMicros > timedPeriods * micros;
  }
}
