package io.lifeboat.console.application.engine;

import java.io.File;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The line that points a terminal at the cluster of an external engine. */
public final class TerminalSetUp {
  private TerminalSetUp() {}

  /** For this system's usual shell. The launchers and the packages say where they are. */
  public static String line() {
    String packaged = System.getProperty("jpackage.app-path");
    return line(
        packaged == null ? System.getProperty("lifeboat.launcher") : new File(packaged).getParent(),
        Objects.requireNonNullElse(System.getenv("PATH"), ""),
        File.separatorChar == '/');
  }

  /**
   * @param folder where the program is; null if that is not known
   */
  static String line(@Nullable String folder, String searchPath, boolean isPosix) {
    String load =
        isPosix ? "eval \"$(lifeboat env --plain)\"" : "lifeboat env --plain | Invoke-Expression";
    if (folder == null || List.of(searchPath.split(isPosix ? ":" : ";", -1)).contains(folder)) {
      return load;
    }
    return isPosix
        ? "PATH='" + folder.replace("'", "'\\''") + "':$PATH; " + load
        : "$env:PATH = '" + folder.replace("'", "''") + ";' + $env:PATH; " + load;
  }
}
