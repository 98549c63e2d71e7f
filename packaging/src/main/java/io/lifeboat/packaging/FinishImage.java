package io.lifeboat.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The last step in building the application image for Linux; no jar in it may change afterwards. It
 * runs the image to create the startup cache (JEP 483, 514), and configures the launcher to use it.
 *
 * <p>JDK 25 does not always notice that a jar differs from the one that the cache was trained with
 * (JDK-8377932), so the cache is trained only here, once. The JDK does compare the jars'
 * timestamps, so all jars get the build's timestamp.
 */
final class FinishImage {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final int LARGEST = 10;
  private static final double MIB = 1 << 20;

  /**
   * Without these options, JDK 25 stores machine code for this processor in the cache, and an older
   * processor stops with SIGILL.
   */
  private static final String NO_MACHINE_CODE =
      "-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching";

  private FinishImage() {}

  /** Arguments: the image, the timestamp for all its files (ISO 8601), and a scratch directory. */
  public static void main(String[] arguments) throws IOException {
    ImageLayout image = ImageLayout.of(Path.of(arguments[0]).toAbsolutePath());
    Instant time = Instant.parse(arguments[1]);
    Path home = Files.createDirectories(Path.of(arguments[2]).toAbsolutePath());
    Files.deleteIfExists(image.cache());
    settle(image.root(), time);
    train(image, home);
    useCache(image);
    settle(image.root(), time);
    System.out.print(sizes(image));
  }

  private static void settle(Path root, Instant time) throws IOException {
    List<Path> paths;
    try (Stream<Path> walk = Files.walk(root)) {
      paths = new ArrayList<>(walk.toList());
    }
    // A directory's timestamp changes with its entries.
    paths.sort(Comparator.comparingInt(Path::getNameCount).reversed());
    for (Path path : paths) {
      if (!Files.isSymbolicLink(path)) {
        Files.setLastModifiedTime(path, FileTime.from(time));
      }
    }
  }

  private static void train(ImageLayout image, Path home) {
    Map<String, String> environment =
        Headless.environment(
            home,
            NO_MACHINE_CODE
                + " -XX:AOTCacheOutput="
                + image.cache()
                + " -Xlog:aot*=off -Xlog:cds*=off");
    Started.run(List.of(image.launcher().toString(), "smoke", "--lang", "en"), environment, LIMIT)
        .soundOutput("the training run");
    if (!Files.isRegularFile(image.cache())) {
      throw new BuildFailure("the training run left no " + image.cache());
    }
  }

  /** An incompatible cache is silently ignored. "lifeboat doctor" reports it. */
  private static void useCache(ImageLayout image) throws IOException {
    List<Path> settings;
    try (Stream<Path> files = Files.list(image.app())) {
      settings = files.filter(file -> file.toString().endsWith(".cfg")).toList();
    }
    for (Path file : settings) {
      Files.writeString(
          file, withCache(Files.readString(file), String.valueOf(image.cache().getFileName())));
    }
  }

  /** A launcher's settings with the cache. Java crashes on a damaged one unless it verifies it. */
  static String withCache(String settings, String cache) {
    String heading = "[JavaOptions]\n";
    if (!settings.contains(heading)) {
      throw new BuildFailure("no " + heading.strip() + " in:\n" + settings);
    }
    return settings.replace(
        heading,
        heading
            +
"""
java-options=-XX:AOTCache=$APPDIR/%s
java-options=-XX:+VerifySharedSpaces
java-options=-Xlog:aot*=off
"""
                .formatted(cache));
  }

  /** Lists the largest files of the image and its total size. */
  static String sizes(ImageLayout image) throws IOException {
    record Part(String name, long bytes) {}
    List<Part> parts = new ArrayList<>();
    long sum = 0;
    try (Stream<Path> walk = Files.walk(image.root())) {
      for (Path file : walk.filter(Files::isRegularFile).toList()) {
        long bytes = Files.size(file);
        sum += bytes;
        parts.add(new Part(image.root().relativize(file).toString(), bytes));
      }
    }
    parts.sort(Comparator.comparingLong(Part::bytes).reversed());
    StringBuilder text = new StringBuilder("The largest parts of the image, in MiB:\n");
    for (Part part : parts.subList(0, Math.min(LARGEST, parts.size()))) {
      text.append(String.format("%8.1f  %s%n", part.bytes() / MIB, part.name()));
    }
    return text.append(String.format("%8.1f  all of it%n", sum / MIB)).toString();
  }
}
