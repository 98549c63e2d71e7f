package io.lifeboat.console.application.classroom;

/** The state of a trainee's connection to a class. */
public enum ClassStatus {
  CONNECTING,
  CONNECTED,
  /** The instructor's machine has not answered yet. */
  UNREACHABLE,
  /** A working connection has ended. */
  LOST,
  ENDED,
  WRONG_SECRET,
  WRONG_FINGERPRINT,
  OTHER_VERSION,
  FULL,
  /** The same trainee has joined from another window. */
  REPLACED;

  /** Whether the console has stopped trying to connect. */
  public boolean isFinal() {
    return compareTo(ENDED) >= 0;
  }
}
