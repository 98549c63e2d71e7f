package io.lifeboat.console.application.results;

import io.lifeboat.console.application.text.ResultMsg;

/** Whether an attempt passed a case at once and without help, or why it does not count. */
public enum FirstAttempt {
  PASSED(ResultMsg.FIRST_PASSED),
  /** It may be a pass, but facts are missing, or the order of the attempts is not known. */
  NOT_KNOWN(ResultMsg.FIRST_NOT_KNOWN),
  HINT(ResultMsg.FIRST_HINT),
  /** The trainee paused the clock. An instructor's hold is no pause. */
  PAUSE(ResultMsg.FIRST_PAUSE),
  /** Also an attempt that was given up or left. */
  NOT_PASSED(ResultMsg.FIRST_NOT_PASSED),
  /** Someone who took part had met the case before. */
  REPEATED(ResultMsg.FIRST_REPEATED);

  private final ResultMsg label;

  FirstAttempt(ResultMsg label) {
    this.label = label;
  }

  ResultMsg label() {
    return label;
  }

  /** The verdict on a case with both attempts: the one that comes closer to a pass. */
  FirstAttempt or(FirstAttempt other) {
    return compareTo(other) <= 0 ? this : other;
  }

  /** The verdict if another attempt may have come before this one. */
  public FirstAttempt inDoubt() {
    return this == PASSED ? NOT_KNOWN : this;
  }
}
