package io.lifeboat.console.cli.installation;

import io.lifeboat.console.application.diagnostics.NoWindowException;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.cli.common.CliMsg;
import java.io.Console;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Explains why no window opened, also to a user without a terminal. */
public final class StartFailure {
  private static final Logger log = LoggerFactory.getLogger(StartFailure.class);
  private static final String NAME = "Lifeboat";

  /** PowerShell reads the sentence from this variable, so that it needs no quoting. */
  private static final String VARIABLE = "LIFEBOAT_MESSAGE";

  private StartFailure() {}

  /** What went wrong, and what to do. */
  public static Text explain(NoWindowException failure) {
    return explain(
        failure,
        System.getProperty("os.name") + " " + System.getProperty("os.arch"),
        SystemRequirements.missingLibraries());
  }

  static Text explain(Throwable failure, String platform, List<String> missingLibraries) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String message = String.valueOf(cause.getMessage());
    if (platform.matches("Windows.* aarch64")
        && ModuleLayer.boot().findModule("javafx.graphics").isEmpty()) {
      return Text.of(CliMsg.NO_WINDOW_WINDOWS_ARM);
    } else if (message.contains("DISPLAY")) {
      return Text.of(CliMsg.NO_WINDOW_DISPLAY);
    } else if (!missingLibraries.isEmpty()) {
      return Text.of(CliMsg.NO_WINDOW_LIBRARIES, String.join(", ", missingLibraries));
    } else if (cause instanceof TimeoutException) {
      return Text.of(CliMsg.NO_WINDOW_TIMEOUT);
    }
    return Text.of(CliMsg.NO_WINDOW_OTHER, cause.toString().lines().findFirst().orElse(""));
  }

  /** Whether a printed line would be lost. The launcher scripts know of terminals that close. */
  @SuppressWarnings("SystemConsoleNull") // Since JDK 25, it is null again without a terminal.
  public static boolean needsDialog() {
    Console console = System.console();
    return System.getenv("LIFEBOAT_DIALOG") != null || console == null || !console.isTerminal();
  }

  /** Shows the sentence with a program of the system, which stays after this process has exited. */
  public static void showDialog(String sentence) {
    for (List<String> command : dialogCommands(System.getProperty("os.name"), sentence)) {
      ProcessBuilder dialog =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD);
      dialog.environment().put(VARIABLE, sentence);
      try {
        dialog.start();
        return;
      } catch (IOException e) {
        log.debug("{} cannot show a dialog", command.getFirst(), e);
      }
    }
  }

  private static List<List<String>> dialogCommands(String system, String sentence) {
    if (system.startsWith("Windows")) {
      String script =
          "(New-Object -ComObject WScript.Shell).Popup($env:" + VARIABLE + ", 0, 'Lifeboat', 16)";
      return List.of(List.of("powershell", "-NoProfile", "-Command", script));
    }
    if (system.startsWith("Mac")) {
      String script = "display alert \"Lifeboat\" message (item 1 of argv) as critical";
      return List.of(
          List.of("osascript", "-e", "on run argv", "-e", script, "-e", "end run", sentence));
    }
    return List.of(
        List.of("zenity", "--error", "--no-markup", "--title", NAME, "--text", sentence),
        List.of("kdialog", "--title", NAME, "--error", sentence),
        List.of("notify-send", "--urgency", "critical", NAME, sentence),
        List.of("xmessage", "-center", sentence));
  }
}
