package io.lifeboat.cluster.text;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A message as a value: its code and its arguments. {@link #toString} is its English text.
 *
 * @param arguments each is a {@code String}, a {@code Long}, a {@code Phrase}, or a list of strings
 *     or phrases
 */
public record Phrase(Template template, List<Object> arguments) {
  /** Group 1 is the index of the argument, group 2 the sign of its type. */
  public static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)([#*?]?)}");

  public static final Phrase EMPTY = verbatim("");

  /** The template of text that has no code, such as a message of the operating system. */
  public enum Verbatim implements Template {
    VERBATIM;

    @Override
    public String english() {
      return "{0}";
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
    List<MatchResult> placeholders = PLACEHOLDER.matcher(template.english()).results().toList();
    if (arguments.length != placeholders.size()) {
      throw new IllegalArgumentException(template + " has " + placeholders.size() + " arguments");
    }
    Object[] values = new Object[arguments.length];
    for (MatchResult placeholder : placeholders) {
      int index = Integer.parseInt(placeholder.group(1));
      String type = placeholder.group(2);
      values[index] =
          switch (arguments[index]) {
            case Number number when type.equals("#") -> number.longValue();
            case Object other when type.equals("#") ->
                throw new IllegalArgumentException(template + " needs a number, not " + other);
            case Collection<?> items when type.equals("*") ->
                items.stream().map(Phrase::toArgument).toList();
            case Object single when type.equals("*") -> List.of(toArgument(single));
            case Object other -> toArgument(other);
          };
    }
    return new Phrase(template, List.of(values));
  }

  private static Object toArgument(Object value) {
    return value instanceof Phrase phrase && !phrase.isVerbatim() ? phrase : format(value);
  }

  public boolean isVerbatim() {
    return template == Verbatim.VERBATIM;
  }

  public boolean is(Template code) {
    return template.equals(code);
  }

  @Override
  public String toString() {
    return PLACEHOLDER
        .matcher(template.english())
        .replaceAll(each ->
            Matcher.quoteReplacement(format(arguments.get(Integer.parseInt(each.group(1))))));
  }

  private static String format(Object argument) {
    return argument instanceof Collection<?> items
        ? items.stream().map(String::valueOf).collect(Collectors.joining(", "))
        : String.valueOf(argument);
  }
}
