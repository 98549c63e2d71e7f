package io.lifeboat.console.application.recording.replay;

import io.lifeboat.console.application.text.Text;

/** An important moment of a recording. */
public record Landmark(long atMicros, Kind kind, Text title) {

  /** The kinds of landmarks. */
  public enum Kind {
    /** A fault was injected. */
    FAULT,
    /** An alarm was raised. */
    ALARM,
    /** A leader was elected. */
    LEADER_CHANGE,
    BOOKMARK,
    NOTE
  }
}
