package io.lifeboat.console.application.text;

import com.google.common.collect.Streams;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Template;
import java.time.Duration;
import java.util.List;

/** Translates the phrases of the cluster into the user's language. */
public final class Phrases {
  private Phrases() {}

  /** The message key of a template. */
  public record Key(Template template) implements MessageKey {
    @Override
    public String bundle() {
      return template.bundle();
    }

    @Override
    public String name() {
      return template.name();
    }
  }

  /** Part of a sentence: a {@link Text}, or verbatim text without its full stop. */
  public static Object toText(Phrase phrase) {
    if (phrase.isVerbatim()) {
      String text = phrase.toString();
      return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
    }
    return new Text(
        new Key(phrase.template()),
        Streams.zip(
                phrase.template().arguments().stream(),
                phrase.arguments().stream(),
                Phrases::toArgument)
            .toList());
  }

  private static Object toArgument(Template.Argument type, Object argument) {
    return switch (argument) {
      case Long millis when type == Template.Argument.MILLIS -> Duration.ofMillis(millis);
      case Phrase inner -> toText(inner);
      case List<?> items -> items.stream().map(each -> toArgument(type, each)).toList();
      default -> argument;
    };
  }
}
