package io.lifeboat.console.application.terminal;

import io.lifeboat.console.application.text.Language;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a terminal asks of a console.
 *
 * @param directory the terminal's working directory
 * @param words a step as it was typed, or the request to the engine
 */
public record TerminalRequest(Kind kind, Language language, Path directory, List<String> words) {
  /** What to do with the words. */
  public enum Kind {
    STATUS,
    STATUS_AS_JSON,
    PREVIEW,
    STEP,
    CONFIRMED_STEP,
    /** A step of {@code put} or {@code get}, which does not wait for a paused clock. */
    CLIENT_REQUEST,
    ENGINE,
    TASK,
    POLICY,
    /** A worker's name and token, for the ledger. */
    WORK
  }

  List<String> encode() {
    return Stream.concat(
            Stream.of(kind.name(), language.name(), directory.toString()), words.stream())
        .toList();
  }

  static TerminalRequest decode(List<String> line) {
    return new TerminalRequest(
        Kind.valueOf(line.get(0)),
        Language.valueOf(line.get(1)),
        directoryOf(line.get(2)),
        line.subList(3, line.size()));
  }

  /** The console's locale may be unable to name it, and most requests do not need it. */
  private static Path directoryOf(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException _) {
      return Path.of("");
    }
  }
}
