package io.lifeboat.cluster.text;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.PropertyBindingException;

/**
 * Classifies Jackson's errors, so that people who edit files by hand read them in their language.
 *
 * <p>Jackson has no codes or translations for its errors, and one exception class for nearly all
 * mistakes of syntax. Only the English message tells a missing comma from a missing colon.
 */
public final class JsonErrors {
  /** Parts of the parser's messages that only help programmers. */
  private static final Pattern JARGON =
      Pattern.compile(
          " \\(class [\\w.$]+\\)|, not marked as ignorable.*| \\(reference chain:.*"
              + "| \\(not recognized as .*\\)|, from `.*`| \\(code \\d+\\)"
              + "| \\(but (?:could|might) .*\\)|: enable `.*` to allow"
              + "| \\((?:start marker at|for \\w+ starting at) \\[.*\\]\\)"
              + "| \\(code \\d+ / 0x\\p{XDigit}+\\)");

  /** The first rule that matches the whole message applies. Its groups are the arguments. */
  private static final List<Rule> RULES =
      List.of(
          new Rule("Missing required creator property '(\\w+)'.*", FileError.MISSING_FIELD),
          new Rule("Unrecognized property \"(\\w+)\"", FileError.UNKNOWN_FIELD),
          new Rule(
              "Cannot construct instance of `[\\w.$]+`, problem: (.*)", FileError.CANNOT_BE_READ),
          limit("Document nesting depth", FileError.TOO_DEEP),
          limit("Number value length", FileError.NUMBER_TOO_LONG),
          limit("String value length", FileError.TEXT_TOO_LONG),
          limit("Name length", FileError.NAME_TOO_LONG),
          new Rule("Unexpected character \\((.*)\\) in numeric value.*", FileError.BAD_NUMBER),
          unexpected("was expecting double-quote", FileError.WANTS_NAME),
          unexpected("was expecting a colon", FileError.WANTS_COLON),
          unexpected("was expecting comma", FileError.WANTS_COMMA),
          unexpected("expected a (?:valid )?value", FileError.WANTS_VALUE),
          unexpected("maybe a \\(non-standard\\) comment", FileError.A_COMMENT),
          new Rule("Unexpected character \\((.*?)\\)(?::.*)?", FileError.ILLEGAL),
          new Rule("Illegal unquoted character \\((.*?)\\):.*", FileError.ILLEGAL_IN_TEXT),
          new Rule("Illegal character \\((.*?)\\):.*", FileError.ILLEGAL),
          new Rule("Unrecognized token (.*?): was expecting.*", FileError.WANTS_VALUE),
          new Rule("Unrecognized character escape (.*)", FileError.BAD_ESCAPE),
          new Rule("Non-standard token (.*)", FileError.NO_NUMBER),
          new Rule("Invalid numeric value.*", FileError.LEADING_ZERO),
          new Rule("Unexpected close marker (.*?):.*", FileError.CLOSES_OTHER),
          new Rule("Unexpected end-of-input.*closing quote.*", FileError.WANTS_QUOTE),
          new Rule("Unexpected end-of-input.*close marker.*", FileError.WANTS_CLOSE),
          new Rule("Unexpected end-of-input.*", FileError.ENDS_TOO_EARLY));

  private record Rule(Pattern message, FileError error) {
    Rule(String message, FileError error) {
      this(Pattern.compile(message), error);
    }
  }

  private JsonErrors() {}

  /** The error in one line, without names of classes. It is verbatim if no rule knows it. */
  public static Phrase describe(JacksonException e) {
    String message = String.valueOf(e.getOriginalMessage()).lines().findFirst().orElse("");
    if (e instanceof InvalidTypeIdException unknown) {
      return unknown.getTypeId() == null
          ? FileError.KIND_MISSING.of()
          : FileError.UNKNOWN_KIND.of(unknown.getTypeId());
    }
    if (message.startsWith("Trailing token")) {
      return FileError.AFTER_OBJECT.of();
    }
    if (e instanceof MismatchedInputException
        && !(e instanceof PropertyBindingException)
        && !message.startsWith("Missing required")) {
      return e.getPath().reversed().stream()
          .map(JacksonException.Reference::getPropertyName)
          .filter(Objects::nonNull)
          .findFirst()
          .map(field -> wrongValue(field, e))
          .orElseGet(FileError.NO_OBJECT::of);
    }
    String stripped =
        JARGON
            .matcher(message)
            .replaceAll("")
            .replaceAll("\\(\\(CTRL-CHAR, code (\\d+)\\)\\)", "(code $1)")
            .replaceAll("(?:\\w+\\.)+(?=[A-Z])", "");
    for (Rule rule : RULES) {
      Matcher match = rule.message.matcher(stripped);
      if (match.matches()) {
        return rule.error.of(
            IntStream.rangeClosed(1, match.groupCount()).mapToObj(match::group).toArray());
      }
    }
    return Phrase.verbatim(stripped);
  }

  /** Names the field, because the parser's message names Java types. */
  private static Phrase wrongValue(String field, JacksonException e) {
    if (!(e instanceof InvalidFormatException format)) {
      return FileError.INVALID_VALUE.of(field);
    }
    String found =
        format.getValue() instanceof String text
            ? '"' + text + '"'
            : String.valueOf(format.getValue());
    return FileError.INVALID_VALUE_FOUND.of(field, PlainLine.abbreviate(found));
  }

  private static Rule limit(String what, FileError error) {
    return new Rule(what + " \\((\\d+)\\) exceeds the maximum allowed \\((\\d+).*", error);
  }

  private static Rule unexpected(String expected, FileError error) {
    return new Rule("Unexpected character \\((.*?)\\): " + expected + ".*", error);
  }
}
