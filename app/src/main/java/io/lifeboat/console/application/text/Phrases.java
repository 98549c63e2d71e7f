package io.lifeboat.console.application.text;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Template;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Translates the phrases of the cluster into the user's language. */
public final class Phrases {
  /** The explanations whose only number is a time in milliseconds. */
  private static final Set<Template> TIMED =
      Set.of(
          Explanation.NO_ANSWER_IN_MS,
          Explanation.NOT_VOTING_YET,
          Explanation.OTHERS_BEHIND,
          Explanation.NOT_CAUGHT_UP);

  private Phrases() {}

  /** The message key of a template. */
  public record Key(Template template) implements MessageKey {
    @Override
    public String bundle() {
      return template instanceof FileError ? "mistakes" : "explanations";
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
        phrase.arguments().stream().map(each -> toArgument(phrase.template(), each)).toList());
  }

  private static Object toArgument(Template template, Object argument) {
    return switch (argument) {
      case Long millis when TIMED.contains(template) -> Duration.ofMillis(millis);
      case Phrase inner -> toText(inner);
      case List<?> items -> items.stream().map(each -> toArgument(template, each)).toList();
      default -> argument;
    };
  }
}
