package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * The period during which an alarm's condition holds, unless further facts arrive. Start and end
 * may be in the future, so the result does not depend on the time of the call.
 *
 * @param fromMicros when it starts to hold
 * @param untilMicros when it ends; {@link #NO_END} while no end is known
 * @param onDelayMicros how long it must hold before the alarm is raised
 * @param title a more exact title than that of the alarm's kind, or null
 */
record Signal(
    long fromMicros,
    long untilMicros,
    long onDelayMicros,
    @Nullable Text evidence,
    @Nullable Text title) {
  static final long NO_END = Long.MAX_VALUE;

  Signal(long fromMicros, long untilMicros, long onDelayMicros, @Nullable Text evidence) {
    this(fromMicros, untilMicros, onDelayMicros, evidence, null);
  }

  boolean isEmpty() {
    return fromMicros >= untilMicros;
  }
}
