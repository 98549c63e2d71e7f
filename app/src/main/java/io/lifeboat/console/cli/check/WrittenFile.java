package io.lifeboat.console.cli.check;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.JsonText;
import io.lifeboat.cluster.scenario.ScenarioParser;
import io.lifeboat.cluster.scenario.SystemFiles;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.TextTooLongException;
import io.lifeboat.console.application.check.Examples;
import io.lifeboat.console.application.check.FileKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The text of a scenario, a drill or a demonstration. It is read once, because it may be a pipe.
 *
 * @param name the name in messages
 * @param bytes its size on the disk
 * @param path null for a file that comes with Lifeboat
 */
public record WrittenFile(String name, String text, int bytes, @Nullable Path path) {
  public static WrittenFile read(Path path) throws IOException, BadScenarioException {
    try (InputStream in = Files.newInputStream(path)) {
      String name = path.toString();
      byte[] bytes = in.readNBytes(ScenarioParser.MAX_KIB * 1024 + 1);
      String text = JsonText.read(name, new ByteArrayInputStream(bytes), ScenarioParser.MAX_KIB);
      return new WrittenFile(name, SystemFiles.inline(path, text), bytes.length, path);
    }
  }

  /** The shipped file of this name. */
  public static Optional<WrittenFile> shipped(FileKind kind, String requested) {
    return Examples.find(kind, requested).map(text -> new WrittenFile(requested, text, 0, null));
  }

  /** The text, unless it is too long for its kind. */
  public String textOf(FileKind kind) throws BadScenarioException {
    if (bytes > kind.maxKib() * 1024) {
      throw new BadScenarioException(
          name, 1, 1, FileError.AT_MOST.of(new TextTooLongException(kind.maxKib() * 1024).limit()));
    }
    return text;
  }

  /** A policy is looked for next to the file first, and not in the working directory. */
  public String resolve(String policy) {
    Path nextToIt = path == null ? null : path.toAbsolutePath().resolveSibling(policy);
    return nextToIt != null && Files.isRegularFile(nextToIt) ? nextToIt.toString() : policy;
  }
}
