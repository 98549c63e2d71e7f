package io.lifeboat.cluster.history;

import io.lifeboat.cluster.text.ExplainedException;
import io.lifeboat.cluster.text.Phrase;
import org.jspecify.annotations.Nullable;

/** Thrown for a line that is not exactly one fact. */
public final class MalformedFactException extends ExplainedException {
  private static final long serialVersionUID = 1L;

  private final int column;

  MalformedFactException(int column, Phrase message, @Nullable Throwable cause) {
    super(message, cause);
    this.column = column;
  }

  /** The position in the line, counted from 1. */
  public int column() {
    return column;
  }
}
