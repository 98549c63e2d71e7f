package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;

/** A change of an alarm's state. */
public record AlarmTransition(
    long atMicros, AlarmKey alarm, AlarmState from, AlarmState to, Reason reason, Text title) {

  /** The reason for a transition. */
  public enum Reason {
    /** Its condition held for the on-delay. */
    RAISED,
    /** Its condition was absent for the off-delay. */
    CLEARED,
    ACKNOWLEDGED,
    /** <em>Heal all</em> acknowledged it after it had cleared. */
    DISMISSED,
    SHELVED,
    /** An operator unshelved it early. */
    UNSHELVED,
    /** The shelving period expired. */
    SHELF_TIME_OVER
  }
}
