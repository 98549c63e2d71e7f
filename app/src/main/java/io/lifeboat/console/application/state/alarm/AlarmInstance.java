package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one alarm for {@link AlarmMachine}. Immutable. All times are in microseconds on the
 * fact clock.
 *
 * @param condition the state of its condition with respect to the delays
 * @param conditionSinceMicros the start of the current delay
 * @param signal whether and when its condition holds, according to the facts
 * @param unseen only while shelved: it was raised and not acknowledged
 * @param shelvedUntilMicros only while shelved
 * @param raises how often it was raised
 * @param lastRaises the times of the last three raises, oldest first
 * @param title the title of its latest signal; null for that of its kind
 */
record AlarmInstance(
    AlarmKey key,
    AlarmState state,
    Condition condition,
    long conditionSinceMicros,
    @Nullable Signal signal,
    boolean unseen,
    long shelvedUntilMicros,
    long raisedMicros,
    @Nullable Long clearedMicros,
    @Nullable Long acknowledgedMicros,
    int raises,
    List<Long> lastRaises,
    @Nullable Text title) {

  /** This many raises within {@link #CHATTER_WINDOW_MICROS} count as chattering. */
  static final int CHATTER_RAISES = 3;

  static final long CHATTER_WINDOW_MICROS = 60_000_000;

  /** The states of a condition. */
  enum Condition {
    /** It does not hold. */
    CLEAR,
    /** It holds, but not yet for the on-delay. */
    RISING,
    /** It held for the on-delay, so the alarm was raised. */
    ACTIVE,
    /** It no longer holds, but not yet for the off-delay. */
    FALLING
  }

  static AlarmInstance normal(AlarmKey key) {
    return new AlarmInstance(
        key,
        AlarmState.NORMAL,
        Condition.CLEAR,
        0,
        null,
        false,
        0,
        0,
        null,
        null,
        0,
        List.of(),
        null);
  }

  /** The time until which the alarm counts as chattering; 0 when it was not raised often enough. */
  long chatteringUntilMicros() {
    return lastRaises.size() < CHATTER_RAISES ? 0 : lastRaises.getFirst() + CHATTER_WINDOW_MICROS;
  }

  boolean isChattering(long nowMicros) {
    return nowMicros < chatteringUntilMicros();
  }

  /** Whether it is in its initial state and can be removed. */
  boolean isIdle() {
    return state == AlarmState.NORMAL
        && condition == Condition.CLEAR
        && signal == null
        && raises == 0;
  }

  AlarmLine toLine(long nowMicros) {
    return new AlarmLine(
        key,
        state,
        raisedMicros,
        clearedMicros,
        acknowledgedMicros,
        state == AlarmState.SHELVED ? shelvedUntilMicros : null,
        raises,
        isChattering(nowMicros),
        condition == Condition.FALLING,
        signal == null || title != null ? title : signal.evidence(),
        List.of());
  }
}
