package io.lifeboat.console.application.training.authoring;

import com.google.common.io.MoreFiles;
import io.lifeboat.console.application.files.AtomicFile;
import io.lifeboat.console.application.training.demo.BuiltInDemos;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A speaker's own talks: those in the user's folder, and the last ones that were opened elsewhere.
 */
public final class TalkLibrary {
  private static final Logger log = LoggerFactory.getLogger(TalkLibrary.class);
  private static final int MAX_FILES = 200;
  private static final int MAX_RECENT = 10;
  private static final String SUFFIX = ".json";

  private final Path folder;
  private final Path recent;

  /** The library in the user's folder for data. */
  public TalkLibrary(Path data) {
    folder = data.toAbsolutePath().resolve("talks");
    recent = folder.resolve("opened.txt");
  }

  /** The last one that was changed comes first. */
  public List<Path> files() {
    return Stream.concat(inFolder().stream(), opened().stream())
        .distinct()
        .filter(Files::isRegularFile)
        .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
        .toList();
  }

  private List<Path> inFolder() {
    try (Stream<Path> found = Files.list(folder)) {
      return found
          .filter(path -> path.toString().toLowerCase(Locale.ROOT).endsWith(SUFFIX))
          .limit(MAX_FILES)
          .toList();
    } catch (IOException e) {
      log.debug("There are no talks in {}", folder, e);
      return List.of();
    }
  }

  private List<Path> opened() {
    try (Stream<String> lines = Files.lines(recent)) {
      return lines.limit(MAX_RECENT).map(Path::of).toList();
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      log.debug("There is no list of talks in {}", recent, e);
      return List.of();
    }
  }

  /** The name by which the command line finds the talk in this file. */
  public static String nameOf(Path file) {
    return MoreFiles.getNameWithoutExtension(file);
  }

  /** Lists a talk from now on. */
  public void remember(Path file) {
    if (!file.startsWith(folder) && Files.isRegularFile(file)) {
      try {
        AtomicFile.write(
            recent,
            Stream.concat(Stream.of(file), opened().stream())
                .distinct()
                .limit(MAX_RECENT)
                .map(each -> each + "\n")
                .collect(Collectors.joining()));
      } catch (IOException e) {
        log.warn("{} cannot be added to the list of talks", file, e);
      }
    }
  }

  /** Saves a new talk under a name that no other one has. */
  public Path add(String name, String text) throws IOException {
    Files.createDirectories(folder);
    for (int number = 1; ; number++) {
      try {
        return Files.writeString(
            folder.resolve(name + "-" + number + SUFFIX), text, StandardOpenOption.CREATE_NEW);
      } catch (FileAlreadyExistsException _) {
        log.debug("{}-{} is taken", name, number);
      }
    }
  }

  /** Saves a copy of a shipped demonstration. */
  public Path addCopy(String name) throws IOException {
    ObjectNode talk = (ObjectNode) BuiltInDemos.tree(name);
    return add(name, TalkDocument.format(talk.without(List.of("id", "minutes"))));
  }
}
