package io.lifeboat.console.ui.shell;

/** The role of a window's user, which determines the available features. */
enum WindowRole {
  /** Operates their own cluster. */
  OPERATOR,

  /** Views a recording. */
  RECORDING,

  /** Plays a drill. */
  TRAINEE,

  /** Takes part in an instructor's exercise. */
  LED,

  /** Leads an exercise. */
  INSTRUCTOR;

  /** Whether this role may inject faults. */
  boolean canInjectFaults() {
    return this == OPERATOR || this == INSTRUCTOR;
  }

  /** Whether demonstrations and the tour may control the cluster. */
  boolean canRunDemos() {
    return this == OPERATOR;
  }
}
