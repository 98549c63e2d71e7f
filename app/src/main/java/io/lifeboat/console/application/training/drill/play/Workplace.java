package io.lifeboat.console.application.training.drill.play;

/** Where the trainee works at a moment of a drill. */
public enum Workplace {
  CONSOLE,
  /** The cluster has its own tools. The console shows what they do. */
  TERMINAL,
  /** The console would show the answer to a question, so it shows only the tasks. */
  TERMINAL_ONLY
}
