package io.lifeboat.console.cli.common;

import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.Text;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the messages that picocli's annotations name. {@code ${hunt.about}} is the key {@code
 * about} of the bundle {@code hunt}.
 */
final class HelpTexts extends ResourceBundle {
  private final Messages messages;
  private final List<Text> withArguments;

  HelpTexts(Messages messages, List<Text> withArguments) {
    this.messages = messages;
    this.withArguments = withArguments;
  }

  private record Key(String bundle, String name) implements MessageKey {}

  @Override
  protected @Nullable Object handleGetObject(String name) {
    int dot = name.indexOf('.');
    if (dot < 0) {
      return null;
    }
    // Numbers are shown as they are typed, without grouping.
    Object[] arguments =
        withArguments.stream()
            .filter(text -> name.equals(text.key().bundle() + "." + text.key().key()))
            .flatMap(text -> text.arguments().stream())
            .map(String::valueOf)
            .toArray();
    String text = messages.get(new Key(name.substring(0, dot), name.substring(dot + 1)), arguments);
    return text.replace("%", "%%"); // picocli treats it as a format string.
  }

  /** None, so that picocli looks up no text by its own naming convention. */
  @Override
  public Enumeration<String> getKeys() {
    return Collections.emptyEnumeration();
  }
}
