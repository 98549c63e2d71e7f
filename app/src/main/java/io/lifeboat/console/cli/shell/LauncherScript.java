package io.lifeboat.console.cli.shell;

import io.lifeboat.console.cli.common.ShellQuoter;
import io.lifeboat.console.cli.common.Terminal;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a command {@code lifeboat} that starts the same program as this process. */
public final class LauncherScript {
  private LauncherScript() {}

  static void writeTo(Path folder) throws IOException {
    String command = command().stream().map(ShellQuoter::quote).collect(Collectors.joining(" "));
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
    // With this variable, an installed launcher takes its arguments for those of the JVM.
    script.append("unset _JPACKAGE_LAUNCHER\nexec ").append(command).append(" \"$@\"\n");
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("lifeboat"), script),
        PosixFilePermissions.fromString("rwx------"));
  }

  /** How a printed command starts this program. The launcher of a clone is rarely on the path. */
  public static String commandToPaste() {
    return cloneLauncher().map(ShellQuoter::quote).orElse("lifeboat");
  }

  private static Optional<String> cloneLauncher() {
    return Optional.ofNullable(System.getProperty("lifeboat.launcher"))
        .map(
            folder -> Path.of(folder, UserShell.IS_POSIX ? "lifeboat" : "lifeboat.cmd").toString());
  }

  private static List<String> command() {
    String installed = System.getProperty("jpackage.app-path");
    if (installed != null) {
      // On Linux, a script in front of the native launcher starts the small commands quickly.
      Path script = Path.of(installed).resolveSibling("lifeboat");
      return List.of(Files.isRegularFile(script) ? script.toString() : installed);
    }
    return cloneLauncher().map(List::of).orElseGet(LauncherScript::javaCommand);
  }

  private static List<String> javaCommand() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // An agent or a debugger's port cannot be used twice.
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> flag.startsWith("--") || flag.startsWith("-D"))
        .forEach(command::add);
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> new File(entry).getAbsolutePath())
            .collect(Collectors.joining(File.pathSeparator));
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", classPath, "io.lifeboat.console.Launcher"));
    return command;
  }
}
