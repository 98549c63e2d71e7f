package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.text.Text;

/** Thrown for an error in a history file, with its position. */
public final class HistoryFormatException extends Exception {
  private static final long serialVersionUID = 1L;

  private final long line;
  private final int column;
  private final transient Text text;

  /**
   * @param line counted from 1
   * @param column counted from 1, in characters
   */
  public HistoryFormatException(long line, int column, Text text) {
    super(text.key().key() + " at line " + line + ", column " + column);
    this.line = line;
    this.column = column;
    this.text = text;
  }

  public long line() {
    return line;
  }

  public int column() {
    return column;
  }

  public Text text() {
    return text;
  }
}
