package io.lifeboat.console.application.engine;

import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lines for a terminal, such as the one that points it at the cluster of an external engine. */
public final class TerminalSetUp {
  private static final boolean IS_POSIX = File.separatorChar == '/';

  private TerminalSetUp() {}

  /** For this system's usual shell. */
  public static String line() {
    return onPath(loadCommand(IS_POSIX));
  }

  /** Lets lines that use the engine's variables run in a terminal that has none, or old ones. */
  public static List<String> withVariables(List<String> lines) {
    return lines.stream().anyMatch(line -> line.contains("$"))
        ? Stream.concat(Stream.of(loadCommand(IS_POSIX)), lines.stream()).toList()
        : lines;
  }

  /** Puts Lifeboat on the PATH before this command, if necessary. */
  public static String onPath(String command) {
    // The launchers and the packages say where they are.
    String packaged = System.getProperty("jpackage.app-path");
    return onPath(
        command,
        packaged == null ? System.getProperty("lifeboat.launcher") : new File(packaged).getParent(),
        Objects.requireNonNullElse(System.getenv("PATH"), ""),
        IS_POSIX);
  }

  static String loadCommand(boolean isPosix) {
    return isPosix
        ? "eval \"$(lifeboat env --plain)\""
        : "lifeboat env --plain | Invoke-Expression";
  }

  /**
   * @param folder where the program is; null if that is not known
   */
  static String onPath(
      String command, @Nullable String folder, String searchPath, boolean isPosix) {
    if (folder == null || List.of(searchPath.split(isPosix ? ":" : ";", -1)).contains(folder)) {
      return command;
    }
    return isPosix
        ? "PATH='" + folder.replace("'", "'\\''") + "':$PATH; " + command
        : "$env:PATH = '" + folder.replace("'", "''") + ";' + $env:PATH; " + command;
  }
}
