package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;

/** The states of an alarm (ISA-18.2, figure "alarm state transition diagram"). */
public enum AlarmState {
  /** Its condition does not hold, and no acknowledgement is needed. */
  NORMAL,
  /** Its condition holds, and no operator has acknowledged it yet. */
  UNACKNOWLEDGED,
  /** Its condition holds, and an operator has acknowledged it. */
  ACKNOWLEDGED,
  /** Its condition has ended, but no operator has acknowledged it: latched. */
  RETURNED,
  /** An operator has shelved it for a time. It is still monitored and returns automatically. */
  SHELVED;

  private static final KeysByName<AlarmState> LABELS =
      KeysByName.of(AlarmState.class, AlarmMsg.class, "state-*");

  /** Whether it needs an acknowledgement. */
  public boolean needsAcknowledgement() {
    return this == UNACKNOWLEDGED || this == RETURNED;
  }

  /** The name as used within a sentence. */
  public Text label() {
    return LABELS.text(this);
  }
}
