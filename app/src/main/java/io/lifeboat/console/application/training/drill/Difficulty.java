package io.lifeboat.console.application.training.drill;

import io.lifeboat.console.application.text.DrillMsg;

/** The level of difficulty. */
public enum Difficulty {
  /** One obvious malfunction. */
  BASIC(DrillMsg.GRADE_BASIC),
  /** One hidden malfunction, or two at the same time. */
  INTERMEDIATE(DrillMsg.GRADE_INTERMEDIATE),
  /** Several malfunctions, some of which hide others. */
  ADVANCED(DrillMsg.GRADE_ADVANCED);

  private final DrillMsg label;

  Difficulty(DrillMsg label) {
    this.label = label;
  }

  public DrillMsg label() {
    return label;
  }
}
