package io.lifeboat.console.application.training.demo;

import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.timeline.ClientAvailability;
import io.lifeboat.console.application.state.timeline.Interval;

/**
 * How long an outage lasted, or all requests were refused. The cluster's start and the sleeps of
 * the machine do not count.
 *
 * @param lastMicros the length of the latest such time; 0 if there was none
 * @param isOngoing whether that time still lasts
 */
record TimeWithoutService(long lastMicros, boolean isOngoing) {
  /** Service that lasts less than this has not ended an outage, though its time does not count. */
  private static final long RELAPSE_MICROS = 2_000_000;

  static TimeWithoutService of(ConsoleState state) {
    long last = 0;
    boolean isOngoing = false;
    boolean goesOn = false;
    boolean hasStarted = false;
    for (Interval<ClientAvailability> each : state.timeline().clients().within(0, Long.MAX_VALUE)) {
      switch (each.value()) {
        case UNAVAILABLE, REFUSED -> {
          if (hasStarted) {
            long length = each.endMicros(state.nowMicros()) - each.fromMicros();
            last = goesOn ? last + length : length;
            goesOn = true;
            isOngoing = true;
          }
        }
        case SERVED -> {
          hasStarted = true;
          isOngoing = false;
          goesOn &= each.endMicros(state.nowMicros()) - each.fromMicros() < RELAPSE_MICROS;
        }
        case IDLE -> {
          isOngoing = false;
          goesOn = false;
        }
        case PAUSED -> {}
      }
    }
    return new TimeWithoutService(last, isOngoing);
  }
}
