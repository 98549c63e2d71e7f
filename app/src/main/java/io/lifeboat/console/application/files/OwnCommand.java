package io.lifeboat.console.application.files;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command that starts the same program as this process. */
public final class OwnCommand {
  /** With this variable, an installed launcher takes its arguments for those of the JVM. */
  public static final String LAUNCHER_VARIABLE = "_JPACKAGE_LAUNCHER";

  private OwnCommand() {}

  public static Optional<String> cloneLauncher() {
    return Optional.ofNullable(System.getProperty("lifeboat.launcher"))
        .map(folder ->
            Path.of(folder, File.separatorChar == '/' ? "lifeboat" : "lifeboat.cmd").toString());
  }

  /** The program and its first arguments. */
  public static List<String> words() {
    String installed = System.getProperty("jpackage.app-path");
    if (installed != null) {
      // On Linux, a script in front of the native launcher starts the small commands quickly.
      Path script = Path.of(installed).resolveSibling("lifeboat");
      return List.of(Files.isRegularFile(script) ? script.toString() : installed);
    }
    return cloneLauncher().map(List::of).orElseGet(OwnCommand::javaCommand);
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
