package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;

/** The part of the console that is most helpful for an alarm. */
public enum AlarmDisplay {
  OVERVIEW,
  NODE,
  LINKS,
  LOGS,
  TIMELINE,
  FAULTS,
  DETECTION,
  DEGRADATION,
  SECURITY;

  private static final KeysByName<AlarmDisplay> LABELS =
      KeysByName.of(AlarmDisplay.class, AlarmMsg.class, "display-*");

  /** The label of the button that opens this display. */
  public Text label() {
    return LABELS.text(this);
  }
}
