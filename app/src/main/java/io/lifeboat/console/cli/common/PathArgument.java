package io.lifeboat.console.cli.common;

import io.lifeboat.cluster.text.KeywordMatcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses a file path that a user has typed, pasted or dropped. */
public final class PathArgument {
  private static final Logger log = LoggerFactory.getLogger(PathArgument.class);
  private static final int MAX_FILES = 1_000;
  private static final String ADDRESS = "file:";
  private static final List<String> QUOTES = List.of("\"\"", "''", "“”", "‘’");

  private PathArgument() {}

  /**
   * Returns the path unchanged if the file exists. Otherwise strips surrounding spaces and quotes,
   * and resolves a {@code file://} URL.
   */
  public static Path of(String requested) throws UserErrorException {
    try {
      Path literal = Path.of(requested);
      if (Files.exists(literal)) {
        return literal;
      }
    } catch (InvalidPathException e) {
      if (requested.equals(unquote(requested))) {
        throw invalidPathError(requested, e);
      }
    }
    String bare = unquote(requested);
    try {
      return bare.regionMatches(true, 0, ADDRESS, 0, ADDRESS.length())
          ? Path.of(URI.create(normaliseFileUri(bare)))
          : Path.of(bare);
    } catch (IllegalArgumentException e) {
      throw invalidPathError(requested, e);
    }
  }

  /** Whether a file of this name exists. */
  public static boolean isFile(String requested) {
    try {
      return Files.isRegularFile(of(requested));
    } catch (UserErrorException e) {
      log.debug("No path", e);
      return false;
    }
  }

  /** Finds the named file, whose extension may be omitted. Empty if there is none. */
  public static Optional<Path> find(String requested, List<String> endings)
      throws UserErrorException {
    Path path = of(requested);
    if (Files.exists(path)) {
      return Optional.of(path);
    }
    Path name = path.getFileName();
    return name == null || name.toString().isEmpty()
        ? Optional.empty()
        : endings.stream()
            .map(ending -> path.resolveSibling(name + ending))
            .filter(Files::isRegularFile)
            .findFirst();
  }

  /**
   * Suggests one of these names or a similarly named file in the same folder, ignoring extensions.
   */
  public static Optional<String> suggestSimilar(String requested, List<String> names)
      throws UserErrorException {
    Path path = of(requested).toAbsolutePath().normalize();
    Map<String, String> known = new LinkedHashMap<>();
    names.forEach(name -> known.put(stem(name), name));
    Path folder = path.getParent();
    if (folder != null && Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        files
            .limit(MAX_FILES)
            .map(file -> String.valueOf(file.getFileName()))
            .forEach(name -> known.putIfAbsent(stem(name), name));
      } catch (IOException e) {
        log.debug("Nothing to suggest from {}", folder, e);
      }
    }
    return KeywordMatcher.nearest(stem(String.valueOf(path.getFileName())), known.keySet())
        .map(known::get);
  }

  private static String stem(String name) {
    int dot = name.indexOf('.', 1);
    return dot < 0 ? name : name.substring(0, dot);
  }

  private static UserErrorException invalidPathError(String requested, Exception cause) {
    return new UserErrorException(CliMsg.MISTAKE_NO_PATH, requested).causedBy(cause);
  }

  private static String unquote(String requested) {
    String text = requested.strip();
    for (String pair : QUOTES) {
      if (text.length() > 2
          && text.charAt(0) == pair.charAt(0)
          && text.endsWith(pair.substring(1))) {
        return text.substring(1, text.length() - 1).strip();
      }
    }
    return text;
  }

  /** Removes the host and encodes spaces, as the platform's paths require. */
  private static String normaliseFileUri(String text) {
    String rest = text.substring(ADDRESS.length()).replaceFirst("^//localhost/", "/");
    return ADDRESS + rest.replace(" ", "%20");
  }
}
