package io.lifeboat.cluster.storage.datadir;

import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.cluster.text.JsonMappers;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * What kind of cluster a data directory belongs to.
 *
 * @param nodes the number of nodes at its first start
 * @param tolerance the level that it had last
 */
public record StoredCluster(
    int nodes, EngineKind engine, ToleranceLevel tolerance, SystemDescription system) {
  static final String NODES = "nodes";
  static final String ALGORITHM = "algorithm";
  static final String ENGINE = "engine";
  static final String TOLERANCE = "tolerance";
  static final String SYSTEM = "system";

  private static final Pattern RECORDED_LEVEL =
      Pattern.compile("\"kind\":\"tolerance-changed\",\"level\":\"(NONE|LOW|MEDIUM|HIGH)\"");

  /** Reads a directory without changing it; empty if no cluster has used it. */
  public static Optional<StoredCluster> read(Path root) throws IOException {
    Properties note = DataDirectory.loadProperties(root);
    if (note.isEmpty()) {
      return Optional.empty();
    }
    String nodes = note.getProperty(NODES, "").strip();
    if (!nodes.matches("[1-9]")) {
      throw invalidValue(root, NODES, nodes);
    }
    String level = note.getProperty(TOLERANCE);
    return Optional.of(
        new StoredCluster(
            Integer.parseInt(nodes),
            engineOf(root, note),
            level == null
                ? legacyToleranceLevel(root)
                : parseEnum(ToleranceLevel.values(), root, TOLERANCE, level),
            systemOf(root, note)));
  }

  static SystemDescription systemOf(Path root, Properties note) throws DataDirectoryException {
    String json = note.getProperty(SYSTEM);
    try {
      return json == null
          ? SystemDescription.NONE
          : JsonMappers.ONE_LINE.readValue(json, SystemDescription.class);
    } catch (JacksonException e) {
      throw new DataDirectoryException(
          root.resolve(DataDirectory.NOTE) + " has a system that cannot be read", e);
    }
  }

  static EngineKind engineOf(Path root, Properties note) throws DataDirectoryException {
    String named = note.getProperty(ENGINE);
    return named == null
        ? EngineKind.of(
            parseEnum(Algorithm.values(), root, ALGORITHM, note.getProperty(ALGORITHM, "raft")))
        : parseEnum(EngineKind.values(), root, ENGINE, named);
  }

  private static <E extends Enum<E>> E parseEnum(E[] all, Path root, String key, String word)
      throws DataDirectoryException {
    return Stream.of(all)
        .filter(each -> each.name().equalsIgnoreCase(word.strip()))
        .findFirst()
        .orElseThrow(() -> invalidValue(root, key, word));
  }

  static DataDirectoryException invalidValue(Path root, String key, String word) {
    return new DataDirectoryException(
        root.resolve(DataDirectory.NOTE) + " has an impossible value: " + key + "=" + word);
  }

  /**
   * Older versions did not store the level, and lowered it without notice. So keys mean High,
   * whatever the last run had.
   */
  private static ToleranceLevel legacyToleranceLevel(Path root) throws IOException {
    if (Files.isDirectory(root.resolve("identities"))) {
      return ToleranceLevel.HIGH;
    }
    ToleranceLevel level = ToleranceLevel.MEDIUM;
    Optional<Path> history = DataDirectory.lastHistoryFile(root);
    if (history.isPresent()) {
      // The pattern is ASCII, and this charset accepts a history that ends inside a character.
      try (BufferedReader in =
          Files.newBufferedReader(history.get(), StandardCharsets.ISO_8859_1)) {
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          Matcher found = RECORDED_LEVEL.matcher(line);
          level = found.find() ? ToleranceLevel.valueOf(found.group(1)) : level;
        }
      }
    }
    return level;
  }
}
