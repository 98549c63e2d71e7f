package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located.Field;
import io.lifeboat.cluster.scenario.Located.Place;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads the fields of one object in a file that people edit. An unexpected value is refused with
 * its location.
 */
@SuppressWarnings("InlineMeSuggester") // The annotation it asks for is not a dependency.
public final class Fields {
  private static final int MAX_CHARS = 70;

  private final String file;
  private final Located.Obj object;

  /**
   * @param allowed all fields that the object may have, in the order of the documentation
   */
  public Fields(String file, Located value, Phrase what, List<String> allowed)
      throws BadScenarioException {
    this.file = file;
    this.object = asObject(file, value, what);
    for (var field : object.fields().entrySet()) {
      if (!allowed.contains(field.getKey())) {
        Phrase error = FileError.UNKNOWN_FIELD_IN.of(PlainLine.abbreviate(field.getKey()), what);
        throw unknown(field.getValue().place(), error, field.getKey(), allowed);
      }
    }
  }

  /**
   * @deprecated use the form that takes a {@link Phrase}
   */
  @Deprecated
  public Fields(String file, Located value, String what, List<String> allowed)
      throws BadScenarioException {
    this(file, value, Phrase.verbatim(what), allowed);
  }

  Fields(String file, Located.Obj object) {
    this.file = file;
    this.object = object;
  }

  /** An object that may have any fields. */
  public static Fields open(String file, Located value, Phrase what) throws BadScenarioException {
    return new Fields(file, asObject(file, value, what));
  }

  private static Located.Obj asObject(String file, Located value, Phrase what)
      throws BadScenarioException {
    if (value instanceof Located.Obj object) {
      return object;
    }
    Place place = value.place();
    throw new BadScenarioException(
        file, place.line(), place.column(), FileError.AS_AN_OBJECT.of(what, value.describe()));
  }

  /**
   * @deprecated use {@link #open}
   */
  @Deprecated
  public static Located.Obj asObject(String file, Located value, String what)
      throws BadScenarioException {
    return asObject(file, value, Phrase.verbatim(what));
  }

  String file() {
    return file;
  }

  Located.Obj object() {
    return object;
  }

  public Set<String> names() {
    return object.fields().keySet();
  }

  public boolean has(String name) {
    return object.fields().containsKey(name);
  }

  public Place place() {
    return object.place();
  }

  /** The location of a field's value. */
  public Place place(String name) throws BadScenarioException {
    return value(name, FileError.A_VALUE.of()).place();
  }

  public Located value(String name, Phrase expected) throws BadScenarioException {
    Field field = object.fields().get(name);
    if (field == null) {
      throw problem(
          object.place(), FileError.MISSING_FIELD.of(name), FileError.FIELD_IS.of(name, expected));
    }
    return field.value();
  }

  /**
   * @deprecated use the form that takes a {@link Phrase}
   */
  @Deprecated
  public Located value(String name, String expected) throws BadScenarioException {
    return value(name, Phrase.verbatim(expected));
  }

  /** The fields of a nested object. */
  public Fields object(String name, Phrase what, List<String> allowed) throws BadScenarioException {
    return new Fields(file, value(name, FileError.AN_OBJECT.of()), what, allowed);
  }

  public long wholeNumber(String name, long least, long most) throws BadScenarioException {
    Phrase expected =
        most == Long.MAX_VALUE
            ? FileError.NUMBER_AT_LEAST.of(least)
            : FileError.NUMBER_FROM_TO.of(least, most);
    Located value = value(name, expected);
    if (value instanceof Located.Num(Place place, BigDecimal number)) {
      try {
        long exact = number.longValueExact();
        if (exact >= least && exact <= most) {
          return exact;
        }
      } catch (ArithmeticException e) {
        throw wrong(name, expected, value, place);
      }
    }
    throw wrong(name, expected, value, value.place());
  }

  public long wholeNumber(String name, long least, long most, long otherwise)
      throws BadScenarioException {
    return has(name) ? wholeNumber(name, least, most) : otherwise;
  }

  public double number(String name, double least, double most) throws BadScenarioException {
    return number(name, value(name, numberBetween(least, most)), least, most);
  }

  /** An item of a field's list as a number. */
  public double number(String name, Located value, double least, double most)
      throws BadScenarioException {
    if (value instanceof Located.Num(Place _, BigDecimal number)
        && number.doubleValue() >= least
        && number.doubleValue() <= most) {
      return number.doubleValue();
    }
    throw wrong(name, numberBetween(least, most), value, value.place());
  }

  private static Phrase numberBetween(double least, double most) {
    return FileError.ANY_NUMBER_FROM_TO.of(
        BigDecimal.valueOf(least).stripTrailingZeros().toPlainString(),
        BigDecimal.valueOf(most).stripTrailingZeros().toPlainString());
  }

  public boolean yesOrNo(String name) throws BadScenarioException {
    Located value = value(name, FileError.TRUTH.of());
    if (value instanceof Located.Bool(Place _, boolean yes)) {
      return yes;
    }
    throw wrong(name, FileError.TRUTH.of(), value, value.place());
  }

  public boolean yesOrNo(String name, boolean otherwise) throws BadScenarioException {
    return has(name) ? yesOrNo(name) : otherwise;
  }

  /** Any text, even an empty one. */
  public String text(String name) throws BadScenarioException {
    Located value = value(name, FileError.A_TEXT.of());
    if (value instanceof Located.Text(Place _, String text)) {
      return text;
    }
    throw wrong(name, FileError.A_TEXT.of(), value, value.place());
  }

  public String text(String name, Phrase expected, int mostChars) throws BadScenarioException {
    Located value = value(name, expected);
    if (value instanceof Located.Text(Place _, String text)
        && !text.isBlank()
        && text.length() <= mostChars) {
      return text;
    }
    throw wrong(name, expected, value, value.place());
  }

  String anyText(String name, Shape.AnyText shape) throws BadScenarioException {
    Located value = value(name, shape.expected());
    if (value instanceof Located.Text(Place _, String text)
        && text.length() >= shape.leastChars()
        && text.codePointCount(0, text.length()) <= shape.mostChars()) {
      return text;
    }
    throw wrong(name, shape.expected(), value, value.place());
  }

  /**
   * @deprecated use the form that takes a {@link Phrase}
   */
  @Deprecated
  public String text(String name, String expected, int mostChars) throws BadScenarioException {
    return text(name, Phrase.verbatim(expected), mostChars);
  }

  /** A name as used in files and on the command line. */
  public String name(String name) throws BadScenarioException {
    Phrase expected = FileError.PLAIN_NAME.of();
    String text = text(name, expected, MAX_CHARS);
    String plain = KeywordMatcher.normalize(text);
    if (!text.equals(plain) && Shape.Name.PATTERN.matcher(plain).matches()) {
      Phrase error = FileError.MUST_BE.of(name, expected, value(name, expected).describe());
      throw problem(place(name), FileError.DID_YOU_MEAN.of(error, plain));
    }
    return textMatching(name, expected, Shape.Name.PATTERN);
  }

  /** The name of a policy file, without a folder. */
  public String policy(String name) throws BadScenarioException {
    return textMatching(name, FileError.POLICY_NAME.of(), Shape.PolicyFile.PATTERN);
  }

  private String textMatching(String name, Phrase expected, Pattern pattern)
      throws BadScenarioException {
    String text = text(name, expected, MAX_CHARS);
    if (!pattern.matcher(text).matches()) {
      throw wrong(name, expected, value(name, expected), place(name));
    }
    return text;
  }

  /** An enum constant, written in lower case with hyphens. */
  public <E extends Enum<E>> E constant(String name, Class<E> type) throws BadScenarioException {
    Map<String, E> words = Shape.Words.of(type).meanings();
    return ScenarioParser.lookUp(words, word(name, words.keySet()));
  }

  /** One of a few words. */
  public String word(String name, Collection<String> words) throws BadScenarioException {
    Field field = object.fields().get(name);
    if (field != null && field.value() instanceof Located.Text text) {
      return word(text, words, typed -> FileError.UNKNOWN_WORD.of(typed, name));
    }
    Located value = value(name, anyOf(words));
    throw wrong(name, anyOf(words), value, value.place());
  }

  private String word(Located.Text value, Collection<String> words, Function<String, Phrase> error)
      throws BadScenarioException {
    String typed = value.text();
    return KeywordMatcher.find(typed, words)
        .orElseThrow(
            () -> unknown(value.place(), error.apply(PlainLine.abbreviate(typed)), typed, words));
  }

  /**
   * A list of such words.
   *
   * @param error describes an unknown word
   */
  public List<String> words(String name, Collection<String> words, Function<String, Phrase> error)
      throws BadScenarioException {
    List<String> found = new ArrayList<>();
    for (Located item : wordItems(name, words)) {
      found.add(word(name, item, words, error));
    }
    return found;
  }

  List<Located> wordItems(String name, Collection<String> words) throws BadScenarioException {
    return list(name, FileError.LIST_OF.of(anyOf(words)), 1, words.size());
  }

  /** An item of a list of words. */
  String word(String name, Located item, Collection<String> words, Function<String, Phrase> error)
      throws BadScenarioException {
    if (!(item instanceof Located.Text text)) {
      throw wrong(name, FileError.LIST_OF.of(anyOf(words)), item, item.place());
    }
    return word(text, words, error);
  }

  public List<Located> list(String name, Phrase expected, int least, int most)
      throws BadScenarioException {
    Located value = value(name, expected);
    if (value instanceof Located.Arr(Place _, List<Located> items)
        && items.size() >= least
        && items.size() <= most) {
      return items;
    }
    throw wrong(name, expected, value, value.place());
  }

  /**
   * @deprecated use the form that takes a {@link Phrase}
   */
  @Deprecated
  public List<Located> list(String name, String expected, int least, int most)
      throws BadScenarioException {
    return list(name, Phrase.verbatim(expected), least, most);
  }

  public BadScenarioException wrong(String name, Phrase expected, Located value, Place place) {
    Phrase found =
        value instanceof Located.Arr(Place _, List<Located> items)
            ? FileError.LIST_OF.of(items.size())
            : value.describe();
    return problem(place, FileError.MUST_BE.of(name, expected, found));
  }

  /**
   * @deprecated use the form that takes a {@link Phrase}
   */
  @Deprecated
  public BadScenarioException wrong(String name, String expected, Located value, Place place) {
    return wrong(name, Phrase.verbatim(expected), value, place);
  }

  public BadScenarioException problem(Place place, Phrase message) {
    return new BadScenarioException(file, place.line(), place.column(), message);
  }

  public BadScenarioException problem(Place place, Phrase error, Phrase expected) {
    return problem(place, FileError.EXPECTED.of(error, expected));
  }

  /**
   * @deprecated use the form that takes a {@link Phrase}
   */
  @Deprecated
  public BadScenarioException problem(Place place, String message) {
    return problem(place, Phrase.verbatim(message));
  }

  /** Refuses a word, lists the known ones, and suggests a similar one. */
  BadScenarioException unknown(Place place, Phrase error, String word, Collection<String> known) {
    return problem(place, withSuggestion(error, word, known), anyOf(known));
  }

  private static Phrase withSuggestion(Phrase error, String word, Collection<String> known) {
    return KeywordMatcher.nearest(word, known)
        .map(nearest -> FileError.DID_YOU_MEAN.of(error, nearest))
        .orElse(error);
  }

  /** Lists the words as alternatives. */
  public static Phrase anyOf(Collection<String> words) {
    List<String> quoted = words.stream().map(word -> "\"" + word + "\"").toList();
    String others = String.join(", ", quoted.subList(0, quoted.size() - 1));
    return others.isEmpty()
        ? Phrase.verbatim(quoted.getLast())
        : FileError.ONE_OF.of(others, quoted.getLast());
  }

  /**
   * @deprecated use {@link #anyOf}
   */
  @Deprecated
  public static String oneOf(Collection<String> words) {
    return anyOf(words).toString();
  }

  /**
   * @deprecated use {@link #word}
   */
  @Deprecated
  public static String suggestion(String word, Collection<String> known) {
    return withSuggestion(Phrase.EMPTY, word, known).toString();
  }
}
