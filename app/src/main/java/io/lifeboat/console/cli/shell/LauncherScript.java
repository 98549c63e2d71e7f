package io.lifeboat.console.cli.shell;

import io.lifeboat.console.application.files.OwnCommand;
import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/** Writes a command {@code lifeboat} that starts the same program as this process. */
public final class LauncherScript {
  private LauncherScript() {}

  static void writeTo(Path folder) throws IOException {
    String command =
        OwnCommand.words().stream().map(ShellQuoter::quote).collect(Collectors.joining(" "));
    if (!UserShell.IS_POSIX) {
      Files.writeString(
          folder.resolve("lifeboat.cmd"),
          "@" + command.replace("%", "%%") + " %*\r\n",
          Terminal.charset(System.getProperty("stdout.encoding", "")));
      return;
    }
    // The user's startup files may change where the launcher finds Java, and Lifeboat its socket.
    StringBuilder script = new StringBuilder("#!/bin/sh\n");
    for (String name : List.of("PATH", "JAVA_HOME", "HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME")) {
      String value = System.getenv(name);
      script
          .append(
              value == null ? "unset " + name : "export " + name + "=" + ShellQuoter.quote(value))
          .append('\n');
    }
    script
        .append("unset " + OwnCommand.LAUNCHER_VARIABLE + "\nexec ")
        .append(command)
        .append(" \"$@\"\n");
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("lifeboat"), script),
        PosixFilePermissions.fromString("rwx------"));
  }

  /** How a printed command starts this program. The launcher of a clone is rarely on the path. */
  public static String commandToPaste() {
    return OwnCommand.cloneLauncher().map(ShellQuoter::quote).orElse("lifeboat");
  }
}
