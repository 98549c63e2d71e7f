package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.console.application.text.Phrases;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user's own drills, kept in a separate folder. */
public final class DrillFiles {
  /** The file extension that desktops associate with drills. */
  private static final String SUFFIX = ".drill.json";

  private static final Logger log = LoggerFactory.getLogger(DrillFiles.class);
  private static final int MAX_FILES = 200;

  private final Path folder;

  public DrillFiles(Path folder) {
    this.folder = folder;
  }

  /** An error in a text, with its position; line 0 if it has none. */
  public record ParseError(int line, int column, Object words) {}

  /** Reads a text as its file would be read, so that a drill too large to load is never saved. */
  public static Drill parse(String text) throws BadScenarioException {
    try {
      return DrillParser.read(
          "drill", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The error in the text of a drill; null if the text is valid. */
  public static @Nullable ParseError check(String text) {
    try {
      parse(text);
      return null;
    } catch (BadScenarioException e) {
      return new ParseError(e.line(), e.column(), Phrases.toText(e.phrase()));
    }
  }

  /** The drill in this text; empty when it is invalid. */
  public static Optional<Drill> tryParse(String text) {
    try {
      return Optional.of(parse(text));
    } catch (BadScenarioException e) {
      log.debug("Not a drill: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** The drills in the folder. Invalid files are skipped and logged. */
  public List<Drill> all() {
    List<Drill> drills = new ArrayList<>();
    for (Path file : files()) {
      try {
        drills.add(DrillParser.load(file));
      } catch (BadScenarioException | IOException e) {
        log.warn("A drill is passed over: {}", e.getMessage());
      }
    }
    return drills;
  }

  private List<Path> files() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> found = Files.list(folder)) {
      return found
          .filter(path -> path.toString().endsWith(BuiltInDrills.SUFFIX))
          .sorted()
          .limit(MAX_FILES)
          .toList();
    } catch (IOException e) {
      log.warn("The folder of drills cannot be read: {}", folder, e);
      return List.of();
    }
  }

  public Path unsavedFile() {
    return folder.resolve("unsaved.draft");
  }

  public static String fileName(Drill drill) {
    return drill.id() + SUFFIX;
  }

  /**
   * Saves a drill under its id, unless that file holds another drill. A file that is no drill is
   * renamed.
   *
   * @param replaced the text of a drill that may be replaced, or null
   * @return the drill that the file holds afterwards
   */
  public synchronized Drill save(Drill drill, @Nullable String replaced) throws IOException {
    Files.createDirectories(folder);
    Path file = folder.resolve(fileName(drill));
    try {
      if (Files.exists(file)) {
        Drill stored = DrillParser.load(file);
        if (!stored.text().equals(replaced)) {
          return stored;
        }
      }
    } catch (BadScenarioException | IOException e) {
      log.warn("{} holds no drill and is now {}", file, RejectedFile.moveAside(file), e);
    }
    Path part = folder.resolve(drill.id() + ".part");
    Files.writeString(part, drill.text());
    Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
    return drill;
  }
}
