package io.lifeboat.console.application.text;

/**
 * Escapes text, because a recording may come from any source: no text may become markup or a
 * spreadsheet formula.
 */
public final class TextEscaper {
  private TextEscaper() {}

  /** For HTML and SVG, including attributes. */
  public static String html(String text) {
    StringBuilder out = new StringBuilder(text.length() + 16);
    text.codePoints().forEach(point -> out.append(html(point)));
    return out.toString();
  }

  private static String html(int point) {
    return switch (point) {
      case '&' -> "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"' -> "&quot;";
      case '\'' -> "&#39;";
      default ->
          Character.isISOControl(point) || isBidiControl(point) ? " " : Character.toString(point);
    };
  }

  /** Whether this is a bidirectional control character, which changes how text is displayed. */
  private static boolean isBidiControl(int point) {
    return (point >= 0x202A && point <= 0x202E) || (point >= 0x2066 && point <= 0x2069);
  }

  /**
   * Escapes a CSV cell (RFC 4180), including leading characters that a spreadsheet would treat as a
   * formula.
   */
  public static String csv(String text) {
    String cell = !text.isEmpty() && "=+-@\t\r".indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
    return "\"" + cell.replace("\"", "\"\"") + "\"";
  }
}
