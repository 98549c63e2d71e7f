package io.lifeboat.console.cli.live;

import io.lifeboat.console.application.terminal.TerminalReply;
import io.lifeboat.console.cli.common.ExitCode;
import io.lifeboat.console.cli.common.Terminal;
import io.lifeboat.console.cli.common.UserErrorPrinter;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Prints a console's reply. */
final class ReplyPrinter {
  private static final int FILE_TYPE = 0xF000;
  private static final int CHARACTER_DEVICE = 0x2000;

  private ReplyPrinter() {}

  /** Returns the exit code. A script gets a value unchanged, and a screen without its controls. */
  static int print(TerminalReply reply, Terminal terminal, boolean toScreen) {
    if (reply.result() != TerminalReply.Result.VALUE) {
      reply.output().lines().forEach(terminal.out()::println);
    } else if (toScreen) {
      terminal.out().println(reply.output());
    } else {
      terminal.printUnchanged(reply.output());
    }
    reply.notes().forEach(note -> UserErrorPrinter.print(terminal, note));
    return switch (reply.result()) {
      case DONE, VALUE -> ExitCode.HOLDS;
      case REFUSED -> ExitCode.BROKEN;
      case MISTAKE -> ExitCode.USAGE;
      case NOT_KNOWN -> ExitCode.NOT_KNOWN;
      case NO_SUCH_KEY -> ExitCode.NO_SUCH_KEY;
    };
  }

  /** Java has no console as soon as standard input is redirected, so it is only the fallback. */
  static boolean writesToScreen() {
    try {
      return Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") instanceof Integer mode
          && (mode & FILE_TYPE) == CHARACTER_DEVICE;
    } catch (IOException | UnsupportedOperationException _) {
      return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }
  }
}
