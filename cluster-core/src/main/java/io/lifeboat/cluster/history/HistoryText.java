package io.lifeboat.cluster.history;

import java.util.regex.Pattern;

/**
 * Recognises the lines of histories that other programs saved: with fields in another order, with
 * spaces, or without the last line break.
 */
final class HistoryText {
  private static final Pattern HEADER =
      Pattern.compile(
          "\\s*\\{\\s*\"(?:lifeboatHistory\"|startedAt\".*\"lifeboatHistory\")\\s*:.*",
          Pattern.DOTALL);
  private static final Pattern CLOSING =
      Pattern.compile(
          "\\s*\\{(?=.*\"note\"\\s*:\\s*\"closed\")(?!.*\"fact\").*}\\s*", Pattern.DOTALL);

  private HistoryText() {}

  static boolean isHeader(String line) {
    return HEADER.matcher(line).matches();
  }

  /** Whether a line is a note. Used for lines that are not in the writer's own format. */
  static boolean isNote(String line) {
    return line.contains("\"note\"") && !line.contains("\"fact\"");
  }

  /** Whether the rest of a file is its closing line without the line break. */
  static boolean isClosingLine(String rest) {
    return CLOSING.matcher(rest).matches();
  }
}
