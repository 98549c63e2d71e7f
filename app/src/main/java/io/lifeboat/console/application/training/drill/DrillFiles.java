package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.text.RejectedFile;
import io.lifeboat.console.application.text.Phrases;
import java.io.IOException;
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
  private static final int MOST_FILES = 200;

  private final Path folder;

  public DrillFiles(Path folder) {
    this.folder = folder;
  }

  /** An error in a text, with its position; line 0 if it has none. */
  public record ParseError(int line, int column, Object words) {}

  /** The error in the text of a drill; null if the text is valid. */
  public static @Nullable ParseError check(String text) {
    try {
      DrillParser.parse("drill", text);
      return null;
    } catch (BadScenarioException e) {
      return new ParseError(e.line(), e.column(), Phrases.toText(e.phrase()));
    }
  }

  /** The drill in this text; empty when it is invalid. */
  public static Optional<Drill> tryParse(String text) {
    try {
      return Optional.of(DrillParser.parse("drill", text));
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
          .limit(MOST_FILES)
          .toList();
    } catch (IOException e) {
      log.warn("The folder of drills cannot be read: {}", folder, e);
      return List.of();
    }
  }

  private static boolean isDrill(Path file) {
    try {
      return DrillParser.load(file) != null;
    } catch (BadScenarioException | IOException e) {
      log.debug("Not a drill", e);
      return false;
    }
  }

  /**
   * Saves a drill under its name, and replaces an existing one. A file that cannot be read is
   * renamed.
   *
   * @return the path of the file
   */
  public Path save(Drill drill) throws IOException {
    Files.createDirectories(folder);
    Path file = folder.resolve(drill.id() + SUFFIX);
    if (Files.exists(file) && !isDrill(file)) {
      log.warn("{} holds no drill and is now {}", file, RejectedFile.moveAside(file));
    }
    Path part = folder.resolve(drill.id() + ".part");
    Files.writeString(part, drill.text());
    return Files.move(part, file, StandardCopyOption.REPLACE_EXISTING);
  }
}
