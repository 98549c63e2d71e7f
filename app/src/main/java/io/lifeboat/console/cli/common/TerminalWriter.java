package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.PlainLine;
import java.io.PrintWriter;

/** Escapes control characters, so that no text from a file or a trainee controls the terminal. */
public final class TerminalWriter extends PrintWriter {
  private final PrintWriter unfiltered;

  TerminalWriter(PrintWriter unfiltered) {
    super(unfiltered, true);
    this.unfiltered = unfiltered;
  }

  /** The stream without the filter. Only for the program's own colours and cursor movements. */
  public static PrintWriter unfiltered(PrintWriter writer) {
    return writer instanceof TerminalWriter filtered ? filtered.unfiltered : writer;
  }

  @Override
  public void write(int one) {
    write(String.valueOf((char) one));
  }

  @Override
  public void write(char[] text, int from, int length) {
    write(new String(text, from, length));
  }

  @Override
  public void write(String text, int from, int length) {
    unfiltered.write(PlainLine.escapeControls(text.substring(from, from + length)));
  }
}
