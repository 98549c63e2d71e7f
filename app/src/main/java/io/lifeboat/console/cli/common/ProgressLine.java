package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.Columns;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/** A progress line that is updated in place, only on a terminal and at most ten times a second. */
public final class ProgressLine {
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final PrintWriter out;
  private final boolean shown;
  private final long startNanos = System.nanoTime();
  private long printedNanos = startNanos;
  private int width;

  public ProgressLine(PrintWriter out) {
    this.out = TerminalWriter.unfiltered(out);
    this.shown = Terminal.isAttached();
  }

  /** Whether the output is a terminal. */
  public boolean isShown() {
    return shown;
  }

  /**
   * Shows the progress.
   *
   * @param isOver whether to erase the line
   */
  public void update(String line, boolean isOver) {
    long now = System.nanoTime();
    if (!shown || (!isOver && now - printedNanos < PAUSE_NS)) {
      return;
    }
    printedNanos = now;
    String plain = PlainLine.of(line);
    out.print('\r' + Columns.padRight(isOver ? "" : plain, width) + (isOver ? "\r" : ""));
    out.flush();
    width = isOver ? 0 : Columns.width(plain);
  }
}
