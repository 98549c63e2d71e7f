package io.lifeboat.packaging;

import java.nio.charset.Charset;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;

/**
 * Fails if the runtime that runs it lacks the data of other regions. Without them, the console
 * would silently write CSV files with the wrong separator, and UTF-8 to a terminal that expects a
 * code page.
 */
final class RegionalDataCheck {
  private RegionalDataCheck() {}

  public static void main(String[] arguments) {
    for (String region : List.of("de-DE", "fr-FR", "pt-BR", "ru-RU", "vi-VN")) {
      if (DecimalFormatSymbols.getInstance(Locale.forLanguageTag(region)).getDecimalSeparator()
          != ',') {
        throw new BuildFailure("the runtime lacks the locale " + region);
      }
    }
    for (String codePage : List.of("cp860", "cp865", "ms932", "ms936", "ms950")) {
      if (!Charset.isSupported(codePage)) {
        throw new BuildFailure("the runtime lacks the charset " + codePage);
      }
    }
  }
}
