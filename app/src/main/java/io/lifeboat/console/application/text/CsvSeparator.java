package io.lifeboat.console.application.text;

import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How all CSV files separate cells and write decimals. Where the decimal mark is a comma, Excel
 * expects semicolons between cells.
 */
public enum CsvSeparator {
  COMMA(",", '.'),
  SEMICOLON(";", ',');

  private final String separator;
  private final char decimalMark;

  CsvSeparator(String separator, char decimalMark) {
    this.separator = separator;
    this.decimalMark = decimalMark;
  }

  /** The separator for the user's regional settings, whatever the language of the window is. */
  public static CsvSeparator ofRegion() {
    Locale region = Locale.getDefault(Locale.Category.FORMAT);
    return DecimalFormatSymbols.getInstance(region).getDecimalSeparator() == ','
        ? SEMICOLON
        : COMMA;
  }

  /** One line with its ending. Text must be {@linkplain TextEscaper#csv escaped} already. */
  public String row(Stream<?> cells) {
    return cells.map(String::valueOf).collect(Collectors.joining(separator, "", "\r\n"));
  }

  /** A number with three decimals. */
  public String decimal(double value) {
    return String.format(Locale.ROOT, "%.3f", value).replace('.', decimalMark);
  }
}
