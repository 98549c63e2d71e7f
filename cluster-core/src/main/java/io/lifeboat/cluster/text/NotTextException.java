package io.lifeboat.cluster.text;

import java.nio.charset.CharacterCodingException;

/**
 * Thrown when bytes are not text in a supported encoding, with the location of the first invalid
 * byte.
 */
public final class NotTextException extends CharacterCodingException implements Phrase.Source {
  private static final long serialVersionUID = 1L;

  private final int line;
  private final int column;

  NotTextException(int line, int column) {
    this.line = line;
    this.column = column;
  }

  /** Counted from 1. */
  public int line() {
    return line;
  }

  /** Counted from 1. */
  public int column() {
    return column;
  }

  @Override
  public Phrase phrase() {
    return FileError.AT_PLACE.of(line, column, FileError.UTF_8.of());
  }

  @Override
  public String getMessage() {
    return phrase().toString();
  }
}
