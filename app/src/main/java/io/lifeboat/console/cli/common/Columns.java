package io.lifeboat.console.cli.common;

import java.util.ArrayList;
import java.util.List;

/** Text in columns of a terminal. */
public final class Columns {
  private static final int CJK_PUNCTUATION_FIRST = 0x3000;
  private static final int CJK_PUNCTUATION_LAST = 0x303F;
  private static final int FULL_WIDTH_FIRST = 0xFF01;
  private static final int FULL_WIDTH_LAST = 0xFF60;

  private static final String GAP = "  ";

  private Columns() {}

  /** The width in terminal columns. A Chinese character or punctuation mark takes two. */
  public static int width(String text) {
    return text.codePoints().map(point -> isWide(point) ? 2 : 1).sum();
  }

  private static boolean isWide(int point) {
    return Character.UnicodeScript.of(point) == Character.UnicodeScript.HAN
        || (point >= FULL_WIDTH_FIRST && point <= FULL_WIDTH_LAST)
        || (point >= CJK_PUNCTUATION_FIRST && point <= CJK_PUNCTUATION_LAST);
  }

  /** Pads the text on the right. */
  public static String padRight(String text, int width) {
    return text + spaces(text, width);
  }

  /** Pads the text on the left. */
  public static String padLeft(String text, int width) {
    return spaces(text, width) + text;
  }

  private static String spaces(String text, int width) {
    return " ".repeat(Math.max(0, width - width(text)));
  }

  /** Formats rows of equal length, with names aligned left and figures aligned right. */
  public static List<String> formatTable(List<List<String>> rows) {
    int[] widths = new int[rows.getFirst().size()];
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], width(row.get(i)));
      }
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder(GAP).append(padRight(row.getFirst(), widths[0]));
      for (int i = 1; i < widths.length; i++) {
        line.append(GAP).append(padLeft(row.get(i), widths[i]));
      }
      lines.add(line.toString());
    }
    return lines;
  }
}
