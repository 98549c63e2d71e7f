package io.lifeboat.console.application.recording;

import io.lifeboat.console.application.files.AtomicFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When each recording was last written or copied into the folder. Compression makes a file look
 * new, so the earlier time is kept in a log, with the size and the name of the compressed file.
 */
final class Arrivals {
  private static final Logger log = LoggerFactory.getLogger(Arrivals.class);
  private static final String FILE = "compressed.log";

  private final Path folder;
  private final Map<String, Compressed> compressed = new TreeMap<>();

  private record Compressed(Instant arrival, long bytes) {}

  /** Without a readable log, a recording counts from its compression. */
  Arrivals(Path folder) {
    this.folder = folder;
    try {
      for (String line : Files.readAllLines(folder.resolve(FILE))) {
        String[] words = line.split(" ", 3);
        if (words.length == 3) {
          compressed.put(
              words[2], new Compressed(Instant.parse(words[0]), Long.parseLong(words[1])));
        }
      }
    } catch (IOException | DateTimeParseException | NumberFormatException e) {
      log.debug("{} is not used: {}", FILE, e.toString());
    }
  }

  List<Path> oldestFirst(List<Path> files) {
    Map<Path, Instant> arrivals = new HashMap<>();
    files.forEach(file -> arrivals.put(file, of(file)));
    return files.stream()
        .sorted(
            Comparator.<Path, Instant>comparing(arrivals::get)
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** Call this before the file is replaced. The entry applies once the file has this size. */
  void keep(Path file, long compressedBytes) throws IOException {
    compressed.keySet().removeIf(name -> !new File(folder.toFile(), name).exists());
    compressed.put(String.valueOf(file.getFileName()), new Compressed(of(file), compressedBytes));
    AtomicFile.write(
        folder.resolve(FILE),
        compressed.entrySet().stream()
            .map(e -> e.getValue().arrival() + " " + e.getValue().bytes() + " " + e.getKey() + "\n")
            .collect(Collectors.joining()));
  }

  /** A copy may keep its name and modification time. */
  static FileTime copiedAt(Path file) throws IOException {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return (FileTime) Files.getAttribute(file, unix ? "unix:ctime" : "creationTime");
  }

  private Instant of(Path file) {
    try {
      Compressed known = compressed.get(String.valueOf(file.getFileName()));
      if (known != null && known.bytes() == Files.size(file)) {
        return known.arrival();
      }
      return Collections.max(List.of(copiedAt(file), Files.getLastModifiedTime(file))).toInstant();
    } catch (IOException e) {
      log.debug("{} has no time", file.getFileName(), e);
      return Instant.MIN;
    }
  }
}
