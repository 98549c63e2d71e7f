package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.text.Phrase;

/** Thrown for a mistake in a scenario file, with its location and what was expected there. */
public final class BadScenarioException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int line;
  private final int column;
  private final String file;
  private final transient Phrase problem;

  public BadScenarioException(String file, int line, int column, Phrase problem) {
    super(file + ":" + line + ":" + column + ": " + problem);
    this.line = line;
    this.column = column;
    this.file = file;
    this.problem = problem;
  }

  /** The file name as it was given. */
  public String file() {
    return file;
  }

  /** Describes the expected input, without the location. */
  public Phrase phrase() {
    return problem;
  }

  /** Counted from 1. */
  public int line() {
    return line;
  }

  /** Counted from 1. */
  public int column() {
    return column;
  }
}
