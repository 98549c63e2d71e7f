package io.lifeboat.console.application.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A console's socket. Its name describes the console, which may be too busy or stopped to ask. */
record ConsoleAddress(Path file, long openedMillis, long process, String engine) {
  private static final String FOLDER = "consoles";
  private static final Pattern NAME = Pattern.compile("(\\d{1,18})-(\\d{1,18})-([a-z-]+)");

  /** An address that is newer than all others, even if the clock was set back. */
  static Path next(Path data, String engine) throws IOException {
    long opened =
        newestFirst(data).stream()
            .mapToLong(each -> each.openedMillis + 1)
            .reduce(System.currentTimeMillis(), Math::max);
    return data.resolve(FOLDER)
        .resolve(opened + "-" + ProcessHandle.current().pid() + "-" + engine);
  }

  static List<ConsoleAddress> newestFirst(Path data) throws IOException {
    Path folder = data.resolve(FOLDER);
    try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
      return files
          .flatMap(file -> parse(file).stream())
          .sorted(Comparator.comparingLong(ConsoleAddress::openedMillis).reversed())
          .toList();
    }
  }

  private static Optional<ConsoleAddress> parse(Path file) {
    Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
    return name.matches()
        ? Optional.of(
            new ConsoleAddress(
                file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)), name.group(3)))
        : Optional.empty();
  }

  boolean hasProcess() {
    return ProcessHandle.of(process).isPresent();
  }
}
