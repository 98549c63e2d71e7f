package io.lifeboat.console.application.terminal;

import java.util.List;
import java.util.stream.Stream;

/**
 * A console's answer, in the terminal's language.
 *
 * @param output for standard output; may be empty
 * @param notes the lines for standard error
 */
public record TerminalReply(Result result, String output, List<String> notes) {
  /** How a request ended. */
  public enum Result {
    DONE,
    /** The output is a key's value. */
    VALUE,
    NO_SUCH_KEY,
    REFUSED,
    MISTAKE,
    NOT_KNOWN
  }

  public static TerminalReply done(String output) {
    return new TerminalReply(Result.DONE, output, List.of());
  }

  public static TerminalReply of(Result result, String note) {
    return new TerminalReply(result, "", List.of(note));
  }

  TerminalReply withNote(String note) {
    return new TerminalReply(
        result, output, Stream.concat(notes.stream(), Stream.of(note)).toList());
  }

  List<String> encode() {
    return Stream.concat(Stream.of(result.name(), output), notes.stream()).toList();
  }

  static TerminalReply decode(List<String> line) {
    return new TerminalReply(
        Result.valueOf(line.get(0)), line.get(1), line.subList(2, line.size()));
  }
}
