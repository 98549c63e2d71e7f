package io.lifeboat.console.application.text;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Template;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Translates the phrases of the cluster into the user's language. */
public final class Phrases {
  /** A phrase holds nodes by their ids. */
  private static final Pattern NODES = Pattern.compile("n[1-9](, n[1-9])*");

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
                (type, argument) ->
                    toArgument(
                        type,
                        argument,
                        type != Template.Argument.TYPED
                            && !(phrase.template() instanceof FileError)))
            .toList());
  }

  private static Object toArgument(Template.Argument type, Object argument, boolean mayNameNodes) {
    return switch (argument) {
      case Long millis when type == Template.Argument.MILLIS -> Duration.ofMillis(millis);
      case String text when mayNameNodes && NODES.matcher(text).matches() -> toNodes(text);
      case Phrase inner -> toText(inner);
      case List<?> items ->
          items.stream().map(each -> toArgument(type, each, mayNameNodes)).toList();
      default -> argument;
    };
  }

  private static Object toNodes(String ids) {
    return Splitter.on(", ")
        .splitToStream(ids)
        .<Object>map(NodeId::named)
        .reduce((said, next) -> Text.of(FactsMsg.LIST_MORE, said, next))
        .orElseThrow();
  }
}
