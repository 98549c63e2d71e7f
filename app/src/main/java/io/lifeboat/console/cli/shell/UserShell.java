package io.lifeboat.console.cli.shell;

import io.lifeboat.console.application.engine.ShellEnvironment;
import io.lifeboat.console.application.settings.UserDirectories;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The user's shell as a child process. Neither it nor its jobs outlive this process. */
public final class UserShell implements AutoCloseable {
  static final boolean IS_POSIX = File.separatorChar == '/';
  static final String SH = "/bin/sh";

  /**
   * Job control gives the shell a separate process group, so that the keys that send signals do not
   * reach the cluster. It also takes the terminal back, however the shell ends.
   */
  private static final String IN_FOREGROUND = "trap : HUP INT QUIT; set -m; \"$@\"; set +m";

  private final Process process;
  private final ShellReaper reaper;

  private UserShell(Process process, ShellReaper reaper) {
    this.process = process;
    this.reaper = reaper;
  }

  /**
   * Starts the shell on this process's standard streams.
   *
   * @param mark precedes the user's prompt
   */
  public static UserShell start(ShellEnvironment environment, String mark, boolean isInteractive)
      throws IOException {
    // Some systems run no program from their temporary directory.
    Path folder = Files.createTempDirectory(UserDirectories.ofCurrentUser().data(), "shell-");
    ShellReaper reaper = new ShellReaper(folder);
    try {
      Path bin = Files.createDirectory(folder.resolve("bin"));
      LauncherScript.writeTo(bin);
      ProcessBuilder builder = new ProcessBuilder().inheritIO();
      new ShellStartup(folder, environment.withFolder(bin), mark).configure(builder, isInteractive);
      if (IS_POSIX && isInteractive) {
        builder.command().addAll(0, List.of(SH, "-c", IN_FOREGROUND, "lifeboat-shell"));
      }
      return new UserShell(reaper.start(builder), reaper);
    } catch (IOException e) {
      reaper.close();
      throw e;
    }
  }

  public boolean awaitExit(Duration limit) throws InterruptedException {
    return process.waitFor(limit);
  }

  public void awaitExit() throws InterruptedException {
    process.waitFor();
  }

  @Override
  public void close() {
    reaper.close();
  }
}
