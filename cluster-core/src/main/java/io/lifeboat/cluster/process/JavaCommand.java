package io.lifeboat.cluster.process;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line for another Java process with the same classes as this one. */
final class JavaCommand {
  /**
   * A heap that starts small and one compiler tier, because five of these start at once on two
   * cores.
   */
  private static final List<String> SMALL =
      List.of(
          "-Xms12m",
          "-Xmn6m",
          "-Xss512k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CICompilerCount=1",
          "-XX:-UsePerfData",
          // All nodes can share the pages of the startup cache only if it is not relocated.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // The cache would have the code that its training used compiled at once.
          "-XX:-AOTReplayTraining",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:+DisplayVMOutputToStderr",
          "-Xlog:disable");

  private static final String CACHE = "-XX:AOTCache=";

  private static final List<String> INHERITED =
      List.of(
          "--add-opens",
          "--enable-native-access",
          "--sun-misc-unsafe",
          CACHE,
          "-XX:+UseCompactObjectHeaders", // without it, the cache does not fit
          "-Djava.util.concurrent.");

  private JavaCommand() {}

  /**
   * Builds the command line. It uses the runtime's own java, because a packaged launcher may run as
   * two processes.
   */
  static List<String> of(Class<?> main, String name, long heapBytes) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(SMALL);
    command.add("-Xmx" + (heapBytes >> 20) + "m");
    command.add("-Dlifeboat.child=true");
    command.addAll(
        inherited(
            ManagementFactory.getRuntimeMXBean().getInputArguments(),
            System.getProperty("java.vm.info", "").contains("sharing")));
    System.getProperties().stringPropertyNames().stream()
        .filter(key -> key.startsWith("slf4j."))
        .forEach(key -> command.add("-D" + key + "=" + System.getProperty(key)));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), name));
    return command;
  }

  /** A cache that this process has left aside may be damaged, and would crash the other. */
  static List<String> inherited(List<String> flags, boolean usesCache) {
    return flags.stream()
        .filter(flag -> INHERITED.stream().anyMatch(flag::startsWith))
        .filter(flag -> usesCache || !flag.startsWith(CACHE))
        .toList();
  }
}
