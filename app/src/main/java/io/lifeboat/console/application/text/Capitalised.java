package io.lifeboat.console.application.text;

import java.util.Locale;

/** A message with a capital first letter, so that one text serves in a sentence and as a label. */
public record Capitalised(MessageKey message) implements MessageKey {
  /** Capitalises words that are translated already. A node's name stays as it is. */
  public static String words(String words) {
    return words.isEmpty() || words.matches("(?s)n\\d.*")
        ? words
        : words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
  }

  @Override
  public String bundle() {
    return message.bundle();
  }

  @Override
  public String name() {
    return message.name();
  }

  @Override
  public String key() {
    return message.key();
  }
}
