package io.lifeboat.cluster.text;

import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/** Puts phrases into words for logs and for programs without the console, from its own bundles. */
final class EnglishPhrases {
  private EnglishPhrases() {}

  static String of(Phrase phrase) {
    Template template = phrase.template();
    String pattern =
        ResourceBundle.getBundle(
                EnglishPhrases.class.getPackageName() + "." + template.bundle(), Locale.ROOT)
            .getString(template.name().toLowerCase(Locale.ROOT).replace('_', '-'))
            .replace("[[term]]", "term");
    Object[] values = phrase.arguments().toArray();
    for (int i = 0; i < values.length; i++) {
      if (template.arguments().get(i) == Template.Argument.MILLIS) {
        values[i] = values[i] + " ms";
      } else if (values[i] instanceof List<?> items) {
        values[i] = English.list(items);
      }
    }
    return new MessageFormat(pattern, Locale.ENGLISH).format(values);
  }
}
