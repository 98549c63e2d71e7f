package io.lifeboat.console.application.text;

import io.lifeboat.cluster.text.PlainLine;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes CSV (RFC 4180) for a spreadsheet. A recording may come from any source, so no text may
 * become a formula.
 */
public final class CsvWriter {
  /** Excel needs it at the start of a file to recognise UTF-8. */
  public static final String BYTE_ORDER_MARK = "\uFEFF";

  private final CsvSeparator separator;
  private final StringBuilder out = new StringBuilder();

  /** A word or date of Lifeboat's own, which needs no quotes. */
  public record Unquoted(String text) {}

  public CsvWriter(CsvSeparator separator) {
    this.separator = separator;
  }

  /** Excel would turn "007" into 7 and "1-2" into a date, even in quotes. This text stays text. */
  public static String asText(String value) {
    String line = PlainLine.of(value);
    return line.isEmpty() || Character.isLetter(line.codePointAt(0)) ? line : "'" + line;
  }

  /** Adds a row. Strings are quoted, a double has three decimals, and null is an empty cell. */
  public void addRow(@Nullable Object... cells) {
    out.append(
        Arrays.stream(cells)
            .map(this::format)
            .collect(Collectors.joining(separator.betweenCells, "", "\r\n")));
  }

  private String format(@Nullable Object cell) {
    return switch (cell) {
      case null -> "";
      case Unquoted(String text) -> text;
      case Double number ->
          String.format(Locale.ROOT, "%.3f", number).replace('.', separator.decimalMark);
      case Number _, Boolean _ -> cell.toString();
      default -> quote(cell.toString());
    };
  }

  private static String quote(String text) {
    boolean isFormula = !text.isEmpty() && "=+-@\t\r".indexOf(text.charAt(0)) >= 0;
    return (isFormula ? "\"'" : "\"") + text.replace("\"", "\"\"") + "\"";
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
