package io.lifeboat.cluster.text;

import io.lifeboat.cluster.text.Template.Argument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * A message as a value: its code and its arguments. {@link #toString} is its English text.
 *
 * @param arguments each is a {@code String}, a {@code Long}, a {@code Phrase}, or a list of strings
 *     or phrases
 */
public record Phrase(Template template, List<Object> arguments) {
  public static final Phrase EMPTY = verbatim("");

  /** The template of text that has no code, such as a message of the operating system. */
  public enum Verbatim implements Template {
    VERBATIM;

    @Override
    public String bundle() {
      throw new UnsupportedOperationException("verbatim text has no translation");
    }

    @Override
    public List<Argument> arguments() {
      return List.of(Argument.TEXT);
    }
  }

  /** An exception whose message is a phrase. */
  public interface Source {
    Phrase phrase();
  }

  public Phrase {
    arguments = List.copyOf(arguments);
  }

  /** Text that is shown as it is, in every language. */
  public static Phrase verbatim(String text) {
    return new Phrase(Verbatim.VERBATIM, List.of(text));
  }

  /** The message of an error, without the wrapper exception of a future. */
  public static Phrase of(Throwable error) {
    Throwable cause =
        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    return cause instanceof Source source
        ? source.phrase()
        : verbatim(Objects.requireNonNullElseGet(cause.getMessage(), cause::toString));
  }

  static Phrase of(Template template, Object... arguments) {
    List<Argument> types = template.arguments();
    if (arguments.length != types.size()) {
      throw new IllegalArgumentException(template + " has " + types.size() + " arguments");
    }
    List<Object> values = new ArrayList<>();
    for (Object value : arguments) {
      values.add(
          switch (types.get(values.size())) {
            case TEXT, TYPED -> toText(value);
            case NUMBER, MILLIS -> toNumber(template, value);
            case LIST ->
                (value instanceof Collection<?> items ? items : List.of(value))
                    .stream().map(Phrase::toText).toList();
          });
    }
    return new Phrase(template, values);
  }

  private static Object toText(Object value) {
    return switch (value) {
      case Phrase phrase when !phrase.isVerbatim() -> phrase;
      case Collection<?> items ->
          items.stream().map(String::valueOf).collect(Collectors.joining(", "));
      default -> value.toString();
    };
  }

  private static Long toNumber(Template template, Object value) {
    if (value instanceof Number number) {
      return number.longValue();
    }
    throw new IllegalArgumentException(template + " needs a number, not " + value);
  }

  public boolean isEmpty() {
    return equals(EMPTY);
  }

  public boolean isVerbatim() {
    return template == Verbatim.VERBATIM;
  }

  public boolean is(Template code) {
    return template.equals(code);
  }

  @Override
  public String toString() {
    return isVerbatim() ? arguments.getFirst().toString() : EnglishPhrases.of(this);
  }
}
