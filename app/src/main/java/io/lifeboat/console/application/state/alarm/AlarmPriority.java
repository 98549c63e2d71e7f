package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;

/** How soon an operator must respond. The natural order is by urgency, lowest first. */
public enum AlarmPriority {
  LOW,
  MEDIUM,
  HIGH,
  CRITICAL;

  private static final KeysByName<AlarmPriority> LABELS =
      KeysByName.of(AlarmPriority.class, AlarmMsg.class, "priority-*");

  /** The window uses different names, which no tolerance level shares. */
  public Text nameInReports() {
    return LABELS.text(this);
  }
}
