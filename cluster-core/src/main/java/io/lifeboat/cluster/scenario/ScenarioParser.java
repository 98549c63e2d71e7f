package io.lifeboat.cluster.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * Reads scenario files strictly. A mistake is reported with file, line, column and what was
 * expected; further mistakes are its suppressed exceptions. The format is documented in
 * docs/reference/scenarios.md.
 */
public final class ScenarioParser {
  /** An hour. */
  static final long MAX_DURATION_MS = 3_600_000;

  public static final int MAX_KIB = 1024;

  private ScenarioParser() {}

  /**
   * Reads a scenario from a file.
   *
   * @throws IOException when the file cannot be read
   */
  public static Scenario load(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      return parse(
          path.toString(), SystemFiles.inline(path, JsonText.read(path.toString(), in, MAX_KIB)));
    }
  }

  /**
   * Reads a scenario from a stream.
   *
   * @param file the name in error messages
   */
  public static Scenario read(String file, InputStream in)
      throws IOException, BadScenarioException {
    return parse(file, JsonText.read(file, in, MAX_KIB));
  }

  /**
   * Reads a scenario from text.
   *
   * @param file the name in error messages
   */
  public static Scenario parse(String file, String text) throws BadScenarioException {
    return parse(file, Located.parse(file, text));
  }

  /** Reads a scenario that was assembled from the parts of another file. */
  public static Scenario parse(String file, Located document) throws BadScenarioException {
    return ObjectReader.strictly(file, mistakes -> ScenarioFormat.read(document, mistakes));
  }

  /** The entry for a word that was already checked. */
  static <T> T lookUp(Map<String, T> kinds, String word) {
    return Objects.requireNonNull(kinds.get(word));
  }
}
