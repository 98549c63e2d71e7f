package io.lifeboat.console.application.results;

import io.lifeboat.cluster.text.PlainLine;
import io.lifeboat.console.application.files.FileErrorText;
import io.lifeboat.console.application.files.OutputKind;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.text.ResultMsg;
import io.lifeboat.console.application.text.Text;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the recordings among files and in folders, including subfolders. */
final class RecordingSearch extends SimpleFileVisitor<Path> {
  static final int MAX_DEPTH = 8;
  static final int MAX_RECORDINGS = 2_000;
  private static final int MAX_ENTRIES = 20_000;
  private static final Logger log = LoggerFactory.getLogger(RecordingSearch.class);

  private final List<Path> recordings = new ArrayList<>();
  private final List<String> otherFiles = new ArrayList<>();
  private final List<FileProblem> problems = new ArrayList<>();
  private final Set<Path> visitedFolders = new HashSet<>();
  private final @Nullable Path base;
  private Path input = Path.of("");
  private int entries;

  private RecordingSearch(@Nullable Path base) {
    this.base = base;
  }

  static RecordingSearch in(List<Path> filesOrFolders) throws IOException {
    List<Path> inputs = filesOrFolders.stream().map(Path::toAbsolutePath).toList();
    RecordingSearch search = new RecordingSearch(commonFolder(inputs));
    for (Path input : inputs) {
      if (search.isOverLimit()) {
        break;
      }
      search.input = input;
      Files.walkFileTree(input, Set.of(FileVisitOption.FOLLOW_LINKS), MAX_DEPTH + 1, search);
    }
    if (search.isOverLimit()) {
      String name = search.nameOf(search.input);
      search.problems.add(
          new FileProblem(
              name,
              FileProblem.Kind.NOT_SCORED,
              Text.of(ResultMsg.TOO_MANY, name, MAX_RECORDINGS, MAX_ENTRIES)));
    }
    return search;
  }

  /** Null when the inputs are on different drives. */
  private static @Nullable Path commonFolder(List<Path> inputs) {
    Path folder = inputs.isEmpty() ? null : inputs.getFirst().normalize();
    for (Path input : inputs) {
      while (folder != null
          && !(Files.isDirectory(folder) && input.normalize().startsWith(folder))) {
        folder = folder.getParent();
      }
    }
    return folder;
  }

  /** Sorted, because a file system lists its files in any order. */
  List<Path> recordings() {
    return recordings.stream().limit(MAX_RECORDINGS).sorted().toList();
  }

  /** The names of files that are neither recordings nor were written by Lifeboat. */
  List<String> otherFiles() {
    return otherFiles.stream().sorted().toList();
  }

  List<FileProblem> problems() {
    return List.copyOf(problems);
  }

  /** A short name that distinguishes the file from the others. */
  String nameOf(Path file) {
    Path whole = file.normalize();
    return PlainLine.of(
        (base == null || whole.equals(base) ? whole : base.relativize(whole)).toString());
  }

  @Override
  public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
      throws IOException {
    entries++;
    return isHidden(folder) || !visitedFolders.add(folder.toRealPath())
        ? FileVisitResult.SKIP_SUBTREE
        : next();
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    entries++;
    if (isHidden(file)) {
      return next();
    }
    String name = String.valueOf(file.getFileName()).strip().toLowerCase(Locale.ROOT);
    boolean expected = file.equals(input) || Recordings.hasSuffix(name);
    if (attributes.isDirectory()) {
      refuse(file, Text.of(ResultMsg.REASON_TOO_DEEP, MAX_DEPTH));
    } else if (expected && attributes.isOther()) {
      // Opening a pipe would wait forever.
      refuse(file, Text.of(ResultMsg.REASON_SPECIAL));
    } else if (expected) {
      recordings.add(file);
    } else if (attributes.isRegularFile()
        && attributes.size() > 0
        && !name.endsWith(".notes.json")) {
      classifyByContent(file);
    }
    return next();
  }

  /** A recording may have lost its extension on the way to the instructor. */
  private void classifyByContent(Path file) {
    try {
      for (OutputKind kind : OutputKind.values()) {
        if (kind.canOverwrite(file)) {
          if (kind == OutputKind.RECORDING) {
            recordings.add(file);
          }
          return;
        }
      }
    } catch (IOException e) {
      log.debug("{} cannot be read", file.getFileName(), e);
    }
    otherFiles.add(nameOf(file));
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException e) {
    entries++;
    if (!(e instanceof FileSystemLoopException) && !isHidden(file)) {
      refuse(file, FileErrorText.of(e));
    }
    return next();
  }

  @Override
  public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException e) {
    return e == null ? next() : visitFileFailed(folder, e);
  }

  /** Such as a trash folder, or the "._" file that macOS puts next to each file on a share. */
  private boolean isHidden(Path path) {
    return !path.equals(input) && String.valueOf(path.getFileName()).startsWith(".");
  }

  private boolean isOverLimit() {
    return entries > MAX_ENTRIES || recordings.size() > MAX_RECORDINGS;
  }

  private FileVisitResult next() {
    return isOverLimit() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
  }

  private void refuse(Path file, Text reason) {
    problems.add(FileProblem.notScored(nameOf(file), reason));
  }
}
