package io.lifeboat.console.application.text;

import java.util.Locale;

/** A message with a capital first letter, so that one text serves in a sentence and as a label. */
public record Capitalised(MessageKey message) implements MessageKey {
  /** Capitalises words that are translated already. A node's name stays as it is. */
  public static String words(String text) {
    return text.isEmpty() || text.matches("(?s)n\\d.*")
        ? text
        : text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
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
