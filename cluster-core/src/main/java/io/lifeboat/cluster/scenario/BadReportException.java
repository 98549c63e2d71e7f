package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;

/** Thrown when a file is not a comparison report, with the location and the reason. */
public final class BadReportException extends Exception implements Phrase.Source {
  private static final long serialVersionUID = 1L;

  private final transient Phrase phrase;

  BadReportException(int line, int column, Phrase problem, Throwable cause) {
    this(FileError.AT_PLACE.of(line, column, problem));
    initCause(cause);
  }

  BadReportException(Phrase problem) {
    super(problem.toString());
    this.phrase = problem;
  }

  @Override
  public Phrase phrase() {
    return phrase;
  }
}
