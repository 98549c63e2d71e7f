package io.lifeboat.console.application.state.alarm;

import io.lifeboat.console.application.text.Text;

/** How soon an operator must respond. The natural order is by urgency, lowest first. */
public enum AlarmPriority {
  LOW(AlarmMsg.PRIORITY_LOW),
  MEDIUM(AlarmMsg.PRIORITY_MEDIUM),
  HIGH(AlarmMsg.PRIORITY_HIGH),
  CRITICAL(AlarmMsg.PRIORITY_CRITICAL);

  private final AlarmMsg name;

  AlarmPriority(AlarmMsg name) {
    this.name = name;
  }

  /** The name as used within a sentence. */
  public Text label() {
    return Text.of(name);
  }
}
