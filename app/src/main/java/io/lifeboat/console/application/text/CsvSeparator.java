package io.lifeboat.console.application.text;

import java.text.DecimalFormatSymbols;
import java.util.Locale;

/**
 * How all CSV files separate cells and write decimals. Where the decimal mark is a comma, Excel
 * expects semicolons between cells.
 */
public enum CsvSeparator {
  COMMA(",", '.'),
  SEMICOLON(";", ',');

  final String betweenCells;
  final char decimalMark;

  CsvSeparator(String betweenCells, char decimalMark) {
    this.betweenCells = betweenCells;
    this.decimalMark = decimalMark;
  }

  /** The separator for the user's regional settings, whatever the language of the window is. */
  public static CsvSeparator ofRegion() {
    Locale region = Locale.getDefault(Locale.Category.FORMAT);
    return DecimalFormatSymbols.getInstance(region).getDecimalSeparator() == ','
        ? SEMICOLON
        : COMMA;
  }
}
