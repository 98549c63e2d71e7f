package io.lifeboat.console.cli.installation;

import com.sun.management.OperatingSystemMXBean;
import io.lifeboat.console.application.diagnostics.Versions;
import io.lifeboat.console.application.settings.UserDirectories;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes the machine and the installation for a bug report. Omits private data: user and host
 * names, file contents and the environment.
 */
record MachineReport(Map<String, String> environment, Path home, UserDirectories directories) {
  /** The free space at a path, or at its nearest existing parent. */
  record PathSpace(String path, boolean exists, boolean writable, Bytes free) {}

  record Bytes(long bytes) {}

  record Ports(int free, int tried) {}

  private static final Logger log = LoggerFactory.getLogger(MachineReport.class);
  private static final Path OS_RELEASE = Path.of("/etc/os-release");
  private static final String PRETTY_NAME = "PRETTY_NAME=";

  static MachineReport ofThisMachine() {
    return new MachineReport(
        System.getenv(), UserDirectories.home(), UserDirectories.ofCurrentUser());
  }

  /** Values are strings, numbers, booleans, lists of strings, or one of the records above. */
  Map<DoctorItem, Object> collect() {
    Map<DoctorItem, Object> found = new EnumMap<>(DoctorItem.class);
    addInstallation(found);
    addEnvironment(found);
    addHardware(found);
    found.put(DoctorItem.CONFIG, freeSpaceAt(directories.config()));
    found.put(DoctorItem.DATA, freeSpaceAt(directories.data()));
    found.put(DoctorItem.LOGS, freeSpaceAt(directories.logs()));
    found.put(DoctorItem.CACHE, freeSpaceAt(directories.cache()));
    found.put(DoctorItem.TEMPORARY, freeSpaceAt(Path.of(System.getProperty("java.io.tmpdir"))));
    found.put(DoctorItem.ERROR_CODES, ErrorCodes.findRecent(directories.logs()));
    return found;
  }

  private void addInstallation(Map<DoctorItem, Object> found) {
    found.put(DoctorItem.LIFEBOAT, Versions.lifeboat());
    found.put(DoctorItem.JDK, Versions.jdk());
    found.put(DoctorItem.JAVAFX, Versions.javaFx());
    found.put(DoctorItem.ATOMIX, Versions.atomix());
    found.put(DoctorItem.PACKAGED, System.getProperty("jpackage.app-version") != null);
    found.put(DoctorItem.START_CACHE, hasStartupCache());
  }

  /** The JVM reports "sharing" when it has mapped the cache named in its arguments. */
  private static boolean hasStartupCache() {
    return System.getProperty("java.vm.info", "").contains("sharing")
        && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(argument -> argument.startsWith("-XX:AOTCache="));
  }

  private void addEnvironment(Map<DoctorItem, Object> found) {
    found.put(
        DoctorItem.OPERATING_SYSTEM,
        String.join(
            " ",
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch")));
    found.put(DoctorItem.DISTRIBUTION, distribution());
    found.put(DoctorItem.LOCALE, Locale.getDefault().toLanguageTag());
    found.put(DoctorItem.ENCODING, System.getProperty("stdout.encoding", ""));
    found.put(
        DoctorItem.DISPLAY,
        isSet("DISPLAY") || isSet("WAYLAND_DISPLAY") || !SystemRequirements.isLinux());
    found.put(
        DoctorItem.SESSION,
        Stream.of("XDG_SESSION_TYPE", "XDG_CURRENT_DESKTOP")
            .map(name -> environment.getOrDefault(name, ""))
            .filter(value -> !value.isEmpty())
            .toList());
    found.put(DoctorItem.LIBRARIES_MISSING, SystemRequirements.missingLibraries());
    SystemRequirements.Fonts fonts = SystemRequirements.fonts();
    found.put(DoctorItem.FONT_FAMILIES, fonts.families());
    found.put(DoctorItem.CHINESE_FONT, fonts.chinese());
  }

  private boolean isSet(String name) {
    return !environment.getOrDefault(name, "").isEmpty();
  }

  private static String distribution() {
    try {
      for (String line : Files.exists(OS_RELEASE) ? Files.readAllLines(OS_RELEASE) : List.of("")) {
        if (line.startsWith(PRETTY_NAME)) {
          return line.substring(PRETTY_NAME.length()).replace("\"", "");
        }
      }
    } catch (IOException e) {
      log.debug("{} cannot be read", OS_RELEASE, e);
    }
    return "";
  }

  private void addHardware(Map<DoctorItem, Object> found) {
    OperatingSystemMXBean system =
        Objects.requireNonNull(
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class),
            "part of every run-time image of ours");
    found.put(DoctorItem.PROCESSORS, Runtime.getRuntime().availableProcessors());
    found.put(DoctorItem.LOAD, String.format(Locale.ROOT, "%.2f", system.getSystemLoadAverage()));
    found.put(DoctorItem.MEMORY, new Bytes(system.getTotalMemorySize()));
    found.put(DoctorItem.MEMORY_FREE, new Bytes(system.getFreeMemorySize()));
    found.put(DoctorItem.HEAP_LIMIT, new Bytes(Runtime.getRuntime().maxMemory()));
    found.put(
        DoctorItem.JVM_OPTIONS_SET,
        Stream.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "LIFEBOAT_JAVA_OPTS")
            .filter(this::isSet)
            .toList());
    found.put(DoctorItem.PORTS, SystemRequirements.ports());
  }

  private PathSpace freeSpaceAt(Path path) {
    Path there = path.toAbsolutePath();
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    long free = -1;
    try {
      free = Files.getFileStore(there).getUsableSpace();
    } catch (IOException e) {
      log.debug("{} does not tell its free space", there, e);
    }
    return new PathSpace(
        maskHomeDirectory(path), Files.exists(path), Files.isWritable(there), new Bytes(free));
  }

  /** Hides the home directory, which often contains the user's name. */
  private String maskHomeDirectory(Path path) {
    return path.startsWith(home)
        ? Path.of("~").resolve(home.relativize(path)).toString()
        : path.toString();
  }
}
