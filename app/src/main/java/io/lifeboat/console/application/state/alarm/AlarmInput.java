package io.lifeboat.console.application.state.alarm;

import org.jspecify.annotations.Nullable;

/** The inputs of an alarm's state machine, except time. */
sealed interface AlarmInput {

  /** Only time has passed. */
  record TimePassed() implements AlarmInput {}

  /** The current signal of its condition; null when the condition does not hold. */
  record Observed(@Nullable Signal signal) implements AlarmInput {}

  record Acknowledged() implements AlarmInput {}

  record Dismissed() implements AlarmInput {}

  record Shelved(ShelvingPeriod time) implements AlarmInput {}

  record Unshelved() implements AlarmInput {}
}
