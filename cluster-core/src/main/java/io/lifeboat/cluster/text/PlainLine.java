package io.lifeboat.cluster.text;

import java.util.HexFormat;

/**
 * Shows untrusted text on one line without side effects: no escape sequence reaches the terminal,
 * no line break starts a new line, and no mark changes the reading direction.
 */
public final class PlainLine {
  /** Unicode has a visible symbol for each control character, in the same order. */
  private static final int PICTURES = 0x2400;

  private static final int DELETE = 0x7F;
  private static final int DELETE_PICTURE = 0x2421;
  private static final int LAST_CONTROL = 0x9F;
  private static final int LONGEST_VALUE = 200;

  private PlainLine() {}

  /** The whole text. */
  public static String of(String text) {
    if (text.codePoints().noneMatch(PlainLine::isControlCharacter)) {
      return text;
    }
    StringBuilder line = new StringBuilder(text.length());
    text.replace("\r\n", "\n")
        .codePoints()
        .forEach(each -> {
          if (!isControlCharacter(each)) {
            line.appendCodePoint(each);
          } else if (each == '\n' || each == '\t' || each == '\u2028' || each == '\u2029') {
            line.append(' ');
          } else if (each < ' ') {
            line.appendCodePoint(PICTURES + each);
          } else if (each == DELETE) {
            line.appendCodePoint(DELETE_PICTURE);
          }
        });
    return line.toString();
  }

  /**
   * Keeps lines and tabs, and writes every other control character as JSON would escape it. A JSON
   * document therefore keeps its meaning.
   */
  public static String escapeControls(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (!isControlCharacter(each) || each == '\n' || each == '\t' || text.startsWith("\r\n", i)) {
        safe.append(each);
      } else {
        safe.append("\\u").append(HexFormat.of().toHexDigits(each));
      }
    }
    return safe.toString();
  }

  /** A value for a message, shortened to its start. */
  public static String abbreviate(String value) {
    int length = value.codePointCount(0, value.length());
    if (length <= LONGEST_VALUE) {
      return of(value);
    }
    return of(value.substring(0, value.offsetByCodePoints(0, LONGEST_VALUE))) + "…";
  }

  /** The same for a message. It keeps its code unless its text has to change. */
  public static Phrase abbreviate(Phrase message) {
    String start = abbreviate(message.toString());
    return start.equals(message.toString()) ? message : Phrase.verbatim(start);
  }

  private static boolean isControlCharacter(int codePoint) {
    return codePoint < ' '
        || (codePoint >= DELETE && codePoint <= LAST_CONTROL)
        || codePoint == 0x2028
        || codePoint == 0x2029
        || isBidiControl(codePoint);
  }

  private static boolean isBidiControl(int codePoint) {
    return codePoint == 0x061C
        || codePoint == 0x200E
        || codePoint == 0x200F
        || (codePoint >= 0x202A && codePoint <= 0x202E)
        || (codePoint >= 0x2066 && codePoint <= 0x2069);
  }
}
