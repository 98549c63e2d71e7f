package io.lifeboat.console.cli.shell;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.text.Columns;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.TerminalWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The terminal device that this process shares with a shell. */
public final class Tty implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Tty.class);
  private static final int CTRL_C = 3;

  /** Scrolls if necessary, saves the cursor, and inserts an empty row above it. */
  private static final String OPEN_ROW = "\033D\033[A\0337\033[L\r";

  private static final String BACK_TO_INPUT = "\0338\033[B";

  private final Terminal terminal;
  private final boolean isInteractive;
  private final AtomicBoolean wasPressed = new AtomicBoolean();
  private @Nullable String savedMode;

  public Tty(Terminal terminal) {
    this.terminal = terminal;
    // A shell is interactive by this test, also if its output goes to a pipe.
    isInteractive =
        UserShell.IS_POSIX ? run("test -t 0 && test -t 2").isPresent() : terminal.isInteractive();
    if (isInteractive && !UserShell.IS_POSIX) {
      InterruptSignal.handle(() -> wasPressed.set(true));
    }
  }

  public boolean isInteractive() {
    return isInteractive;
  }

  /** Prints above the line that is being typed, if the terminal can do that. */
  public synchronized void announce(String text) {
    int columns = columns();
    if (columns == 0) {
      terminal.out().println();
      terminal.out().println(text);
      return;
    }
    PrintWriter screen = TerminalWriter.unfiltered(terminal.out());
    wrap(PlainLine.of(text), columns).forEach(row -> screen.print(OPEN_ROW + row + BACK_TO_INPUT));
    screen.flush();
  }

  /** 0 if the cursor cannot be moved. */
  private int columns() {
    if (!UserShell.IS_POSIX
        || !terminal.isInteractive()
        || System.getenv().getOrDefault("TERM", "dumb").equals("dumb")) {
      return 0;
    }
    return run("stty size 2>/dev/null")
        .filter(size -> size.matches("\\d+ \\d{1,5}"))
        .map(size -> Integer.parseInt(size.substring(size.indexOf(' ') + 1)))
        .orElse(0);
  }

  private static List<String> wrap(String text, int columns) {
    List<String> rows = new ArrayList<>();
    StringBuilder row = new StringBuilder();
    for (int point : text.codePoints().toArray()) {
      if (Columns.width(row + Character.toString(point)) >= columns) {
        int space = row.lastIndexOf(" ");
        int end = space > row.length() / 2 ? space + 1 : row.length();
        rows.add(row.substring(0, end));
        row.delete(0, end);
      }
      row.appendCodePoint(point);
    }
    rows.add(row.toString());
    return rows;
  }

  /**
   * Reads Ctrl+C as a key until this is closed. As a signal, it would also stop the cluster's
   * processes before they are judged.
   */
  public void catchInterruptKey() {
    wasPressed.set(false);
    if (isInteractive && UserShell.IS_POSIX) {
      savedMode = run("exec 2>/dev/null; stty -g && stty -isig -icanon -echo min 1").orElse(null);
    }
  }

  public boolean wasInterruptKeyPressed() {
    try {
      while (savedMode != null && !wasPressed.get() && System.in.available() > 0) {
        wasPressed.set(System.in.read() == CTRL_C);
      }
      return wasPressed.get();
    } catch (IOException e) {
      log.debug("The terminal is gone", e);
      return true;
    }
  }

  @Override
  public void close() {
    if (savedMode != null) {
      var _ = run("stty " + ShellQuoter.quote(savedMode) + " 2>/dev/null");
    }
  }

  /** The output of a command that reads this terminal; empty if it fails. */
  private static Optional<String> run(String command) {
    try {
      Process process =
          new ProcessBuilder(UserShell.SH, "-c", command)
              .inheritIO()
              .redirectOutput(ProcessBuilder.Redirect.PIPE)
              .start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.onExit().join().exitValue() == 0
          ? Optional.of(output.strip())
          : Optional.empty();
    } catch (IOException e) {
      log.debug("{} has failed", command, e);
      return Optional.empty();
    }
  }
}
