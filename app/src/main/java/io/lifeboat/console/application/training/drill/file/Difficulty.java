package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.console.application.text.DrillMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;

/** The level of difficulty. */
public enum Difficulty {
  /** One obvious malfunction. */
  BASIC,
  /** One hidden malfunction, or two at the same time. */
  INTERMEDIATE,
  /** Several malfunctions, some of which hide others. */
  ADVANCED;

  private static final KeysByName<Difficulty> LABELS =
      KeysByName.of(Difficulty.class, DrillMsg.class, "grade-*");

  public MessageKey label() {
    return LABELS.key(this);
  }
}
