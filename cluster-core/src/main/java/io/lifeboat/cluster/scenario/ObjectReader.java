package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located.Place;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one object by their descriptions. It notes a mistake and goes on with a
 * stand-in, so that one pass finds all mistakes of a file.
 */
public final class ObjectReader {
  private static final String NO_TEXT = "?";

  private static final int MAX_NAME_CHARS = 70;

  private final Located.Obj object;
  private final Shape.Obj shape;
  private final Mistakes mistakes;
  private final int reportsBefore;
  private String tag = "";

  private ObjectReader(Located.Obj object, Shape.Obj shape, Mistakes mistakes) {
    this.shape = shape;
    this.mistakes = mistakes;
    this.reportsBefore = mistakes.reports();
    this.object = knownFields(object);
  }

  /** Reads a value that must be an object of this shape, or its shorthand. */
  public static ObjectReader of(Located value, Shape.Obj shape, Mistakes mistakes) {
    if (value instanceof Located.Obj object) {
      return new ObjectReader(object, shape, mistakes);
    }
    Property<Shape.Text> shorthand = shape.shorthand();
    if (shorthand != null && value instanceof Located.Text) {
      Located.Field field = new Located.Field(value.place(), value);
      return of(new Located.Obj(value.place(), Map.of(shorthand.name(), field)), shape, mistakes);
    }
    mistakes.add(
        positionOf(value.place()), FileError.AS_AN_OBJECT.of(shape.what(), value.describe()));
    return standIn(value.place(), shape, mistakes);
  }

  /** Reads an object that may have any fields. */
  public static ObjectReader open(Located value, Phrase what, Mistakes mistakes) {
    Collection<String> names =
        value instanceof Located.Obj object ? object.fields().keySet() : List.of();
    List<Property<?>> fields = names.stream().<Property<?>>map(Property::flag).toList();
    return of(value, new Shape.Obj(what, fields, null), mistakes);
  }

  /** Reads an object of one of several kinds; empty if its kind is not known. */
  public static Optional<ObjectReader> of(Located value, Shape.Tagged shape, Mistakes mistakes) {
    return open(value, shape.what(), mistakes)
        .findWord(shape.tag(), shape.kinds().keySet())
        .map(word -> {
          ObjectReader reader = of(value, ScenarioParser.lookUp(shape.kinds(), word), mistakes);
          reader.tag = word;
          return reader;
        });
  }

  /** An empty object in place of one that was reported. What it lacks is no further mistake. */
  private static ObjectReader standIn(Place place, Shape.Obj shape, Mistakes mistakes) {
    Mistakes unheard = new Mistakes(mistakes.file());
    ObjectReader reader = new ObjectReader(new Located.Obj(place, Map.of()), shape, unheard);
    reader.report(place, Phrase.EMPTY);
    return reader;
  }

  /** Runs a parser, and throws its first mistake. The others are suppressed exceptions. */
  public static <T> T strictly(String file, Function<Mistakes, T> parser)
      throws BadScenarioException {
    Mistakes mistakes = new Mistakes(file);
    T result = parser.apply(mistakes);
    List<BadScenarioException> all =
        mistakes.all().stream()
            .map(each ->
                new BadScenarioException(
                    file, each.position().line(), each.position().column(), each.problem()))
            .toList();
    if (all.isEmpty()) {
      return result;
    }
    all.stream().skip(1).forEach(all.getFirst()::addSuppressed);
    throw all.getFirst();
  }

  /** A misspelt field is read under its likely name, so that it is not missing as well. */
  private Located.Obj knownFields(Located.Obj object) {
    List<String> names = shape.names();

    Map<String, Located.Field> known = new LinkedHashMap<>();
    object
        .fields()
        .forEach((name, field) -> {
          if (names.contains(name)) {
            known.put(name, field);
          } else {
            Phrase error = FileError.UNKNOWN_FIELD_IN.of(PlainLine.abbreviate(name), shape.what());
            reportUnknown(field.place(), error, name, names);
            KeywordMatcher.nearest(name, names).ifPresent(meant -> known.putIfAbsent(meant, field));
          }
        });
    return new Located.Obj(object.place(), known);
  }

  /** The same object, with another value in a field of its shape. */
  public ObjectReader with(Property<?> property, Located value) {
    Map<String, Located.Field> changed = new LinkedHashMap<>(object.fields());
    changed.put(property.name(), new Located.Field(value.place(), value));
    ObjectReader reader = new ObjectReader(new Located.Obj(place(), changed), shape, mistakes);
    reader.tag = tag;
    return reader;
  }

  // Mistakes

  /** Reports a value that is not what its field takes. */
  public void reportWrong(String name, Phrase expected, Located value) {
    report(value.place(), mustBe(name, expected, value));
  }

  private static Phrase mustBe(String name, Phrase expected, Located value) {
    Phrase found =
        value instanceof Located.Arr list
            ? FileError.LIST_OF.of(list.items().size())
            : value.describe();
    return FileError.MUST_BE.of(name, expected, found);
  }

  /** Refuses a word, lists the known ones, and suggests a similar one. */
  void reportUnknown(Place place, Phrase error, String typed, Collection<String> known) {
    report(place, Alternatives.withSuggestion(error, typed, known), Alternatives.anyOf(known));
  }

  public void report(Place place, Phrase problem) {
    mistakes.add(positionOf(place), problem);
  }

  public void report(Place place, Phrase error, Phrase expected) {
    report(place, FileError.EXPECTED.of(error, expected));
  }

  public Mistakes mistakes() {
    return mistakes;
  }

  /** Whether no mistake was found since this object was opened. */
  public boolean isValid() {
    return mistakes.reports() == reportsBefore;
  }

  /** Notes that this part is written here, unless the object has a mistake, and returns it. */
  public <T> T locate(T part, Place place) {
    if (isValid()) {
      mistakes.locate(part, positionOf(place));
    }
    return part;
  }

  public static Mistakes.Position positionOf(Place place) {
    return new Mistakes.Position(place.line(), place.column());
  }

  // Fields

  public Shape.Obj shape() {
    return shape;
  }

  /** The kind of an object that was read as {@link Shape.Tagged}. */
  public String tag() {
    return tag;
  }

  public boolean has(Property<?> property) {
    return object.fields().containsKey(property.name());
  }

  /** A field's value as it is written. */
  public Optional<Located> value(Property<?> property) {
    return Optional.ofNullable(object.fields().get(property.name())).map(Located.Field::value);
  }

  public Place place() {
    return object.place();
  }

  /** The place of a field's value, or of the object if it lacks the field. */
  public Place place(Property<?> property) {
    return value(property).map(Located::place).orElse(place());
  }

  /** The value of a field that must be there. */
  Optional<Located> required(String name, Phrase expected) {
    Located.Field field = object.fields().get(name);
    if (field == null) {
      report(place(), FileError.MISSING_FIELD.of(name), FileError.FIELD_IS.of(name, expected));
    }
    return Optional.ofNullable(field).map(Located.Field::value);
  }

  /** Such a value as the function converts it, which gives null for one that it does not take. */
  private <T> Optional<T> read(
      String name, Phrase expected, Function<Located, @Nullable T> convert) {
    return required(name, expected).flatMap(value -> convert(name, expected, value, convert));
  }

  private <T> Optional<T> convert(
      String name, Phrase expected, Located value, Function<Located, @Nullable T> convert) {
    T converted = convert.apply(value);
    if (converted == null) {
      reportWrong(name, expected, value);
    }
    return Optional.ofNullable(converted);
  }

  public long wholeNumber(Property<Shape.Whole> property) {
    return wholeNumber(property, property.shape().least(), property.shape().most());
  }

  /** A number whose range depends on other fields. */
  public long wholeNumber(Property<Shape.Whole> property, long least, long most) {
    Long usual = property.shape().usual();
    // The highest value is the stand-in, because the fields that limit others are upper limits.
    return usual != null && !has(property)
        ? usual
        : findWholeNumber(property.name(), least, most).orElse(usual == null ? most : usual);
  }

  Optional<Long> findWholeNumber(String name, long least, long most) {
    Phrase expected =
        most == Long.MAX_VALUE
            ? FileError.NUMBER_AT_LEAST.of(least)
            : FileError.NUMBER_FROM_TO.of(least, most);
    return read(
        name,
        expected,
        value ->
            value instanceof Located.Num(Place _, BigDecimal number) && isWhole(number, least, most)
                ? number.longValueExact()
                : null);
  }

  private static boolean isWhole(BigDecimal number, long least, long most) {
    return number.compareTo(BigDecimal.valueOf(least)) >= 0
        && number.compareTo(BigDecimal.valueOf(most)) <= 0
        && number.stripTrailingZeros().scale() <= 0;
  }

  public long wholeNumberUpTo(Property<Shape.Whole> property, long most) {
    return wholeNumber(property, property.shape().least(), most);
  }

  /** An optional number whose default depends on other fields. */
  public long wholeNumberOr(Property<Shape.Whole> property, long otherwise) {
    Shape.Whole range = property.shape();
    return has(property)
        ? findWholeNumber(property.name(), range.least(), range.most()).orElse(otherwise)
        : otherwise;
  }

  public double number(Property<Shape.Decimal> property) {
    Shape.Decimal range = property.shape();
    Double usual = range.usual();
    return usual != null && !has(property)
        ? usual
        : required(property.name(), describe(range))
            .map(value -> number(property.name(), value, range))
            .orElse(range.most());
  }

  /** An item of a field's list as a number. */
  public double number(String name, Located item, Shape.Decimal range) {
    if (item instanceof Located.Num(Place _, BigDecimal number)
        && number.doubleValue() >= range.least()
        && number.doubleValue() <= range.most()) {
      return number.doubleValue();
    }
    reportWrong(name, describe(range), item);
    return range.most();
  }

  private static Phrase describe(Shape.Decimal range) {
    return FileError.ANY_NUMBER_FROM_TO.of(
        BigDecimal.valueOf(range.least()).stripTrailingZeros().toPlainString(),
        BigDecimal.valueOf(range.most()).stripTrailingZeros().toPlainString());
  }

  public boolean yesOrNo(Property<Shape.Flag> property) {
    Boolean usual = property.shape().usual();
    if (usual != null && !has(property)) {
      return usual;
    }
    return read(
            property.name(),
            FileError.TRUTH.of(),
            value -> value instanceof Located.Bool flag ? flag.value() : null)
        .orElse(false);
  }

  public String text(Property<Shape.Text> property) {
    return findText(property.name(), property.shape(), _ -> true).orElse(NO_TEXT);
  }

  /** A text of a certain form; empty after a mistake. */
  Optional<String> findText(String name, Shape.Text shape, Predicate<String> hasForm) {
    return readText(
        name,
        shape.expected(),
        text -> !text.isBlank() && text.length() <= shape.mostChars() && hasForm.test(text));
  }

  public String anyText(Property<Shape.AnyText> property) {
    Shape.AnyText shape = property.shape();
    return readText(
            property.name(),
            shape.expected(),
            text ->
                text.length() >= shape.leastChars()
                    && text.codePointCount(0, text.length()) <= shape.mostChars())
        .orElse(NO_TEXT);
  }

  private Optional<String> readText(String name, Phrase expected, Predicate<String> accepts) {
    return read(
        name,
        expected,
        value ->
            value instanceof Located.Text(Place _, String text) && accepts.test(text)
                ? text
                : null);
  }

  public String name(Property<Shape.Name> property) {
    Phrase expected = FileError.PLAIN_NAME.of();
    Predicate<String> isName = Shape.Name.PATTERN.asMatchPredicate();
    if (value(property).orElse(null) instanceof Located.Text typed
        && typed.text().length() <= MAX_NAME_CHARS) {
      String plain = KeywordMatcher.normalize(typed.text());
      if (!typed.text().equals(plain) && isName.test(plain)) {
        report(
            typed.place(),
            FileError.DID_YOU_MEAN.of(mustBe(property.name(), expected, typed), plain));
        return NO_TEXT;
      }
    }
    return readText(property.name(), expected, isName).orElse(NO_TEXT);
  }

  /** Null if it is omitted. */
  public @Nullable String policy(Property<Shape.PolicyFile> property) {
    return has(property) ? findPolicy(property.name()).orElse(null) : null;
  }

  Optional<String> findPolicy(String name) {
    return readText(name, FileError.POLICY_NAME.of(), Shape.PolicyFile.PATTERN.asMatchPredicate());
  }

  public <T> T word(Property<Shape.Words<T>> property) {
    Shape.Words<T> words = property.shape();
    T usual = words.usual();
    return usual != null && !has(property)
        ? usual
        : ScenarioParser.lookUp(words.meanings(), word(property, words.meanings().keySet()));
  }

  /** One of some words that depend on other fields. The stand-in is the likely one. */
  public String word(Property<?> property, Collection<String> words) {
    return findWord(property.name(), words).orElseGet(() -> likelyWord(property, words));
  }

  private Optional<String> findWord(String name, Collection<String> words) {
    return read(name, Alternatives.anyOf(words), ObjectReader::asText)
        .flatMap(text -> match(text, words, typed -> FileError.UNKNOWN_WORD.of(typed, name)));
  }

  private static Located.@Nullable Text asText(Located value) {
    return value instanceof Located.Text text ? text : null;
  }

  private Optional<String> match(
      Located.Text typed, Collection<String> words, Function<String, Phrase> error) {
    Optional<String> word = KeywordMatcher.find(typed.text(), words);
    if (word.isEmpty()) {
      reportUnknown(
          typed.place(), error.apply(PlainLine.abbreviate(typed.text())), typed.text(), words);
    }
    return word;
  }

  private String likelyWord(Property<?> property, Collection<String> words) {
    String typed = value(property).orElse(null) instanceof Located.Text text ? text.text() : "";
    return KeywordMatcher.nearest(typed, words).orElse(words.iterator().next());
  }

  /** Empty if an optional list is omitted. */
  public <T> List<T> words(Property<Shape.WordList<T>> property) {
    return words(property, typed -> FileError.UNKNOWN_WORD.of(typed, property.name()));
  }

  /**
   * Like {@link #words(Property)}, with other words for a mistake.
   *
   * @param error describes an unknown word
   */
  public <T> List<T> words(Property<Shape.WordList<T>> property, Function<String, Phrase> error) {
    if (!property.isRequired() && !has(property)) {
      return List.of();
    }
    Map<String, T> meanings = property.shape().words().meanings();
    Phrase expected = FileError.LIST_OF.of(Alternatives.anyOf(meanings.keySet()));
    List<T> found = new ArrayList<>();
    for (Located item : items(property.name(), expected, 1, meanings.size())) {
      convert(property.name(), expected, item, ObjectReader::asText)
          .flatMap(text -> match(text, meanings.keySet(), error))
          .ifPresent(word -> found.add(ScenarioParser.lookUp(meanings, word)));
    }
    return List.copyOf(found);
  }

  /** Empty if an optional list is omitted. */
  public List<Located> list(Property<Shape.ListOf> property) {
    Shape.ListOf list = property.shape();
    return !property.isRequired() && !has(property)
        ? List.of()
        : items(property.name(), list.expected(), list.least(), list.most());
  }

  private List<Located> items(String name, Phrase expected, int least, int most) {
    return read(
            name,
            expected,
            value ->
                value instanceof Located.Arr(Place _, List<Located> items)
                        && items.size() >= least
                        && items.size() <= most
                    ? items
                    : null)
        .orElse(List.of());
  }

  /** An omitted optional object is read as an empty one. */
  public ObjectReader object(Property<Shape.Obj> property) {
    Shape.Obj inner = property.shape();
    if (!property.isRequired() && !has(property)) {
      return of(new Located.Obj(place(), Map.of()), inner, mistakes);
    }
    Property<Shape.Text> shorthand = inner.shorthand();
    return required(
            property.name(), (shorthand == null ? FileError.AN_OBJECT : FileError.A_TEXT).of())
        // Here, a mistake in the text can name the field that the user wrote.
        .filter(value ->
            shorthand == null
                || value instanceof Located.Obj
                || findText(property.name(), shorthand.shape(), _ -> true).isPresent())
        .map(value -> of(value, inner, mistakes))
        .orElseGet(() -> standIn(place(), inner, mistakes));
  }

  /** An optional object whose fields the user names. Its shape lists them. */
  ObjectReader map(Property<Shape.MapOf> property) {
    Located none = new Located.Obj(place(), Map.of());
    Located value = value(property).orElse(none);
    Phrase expected = FileError.AT_MOST_FIELDS.of(property.shape().most());
    if (value instanceof Located.Obj map && map.fields().size() <= property.shape().most()) {
      return open(value, expected, mistakes);
    }
    reportWrong(property.name(), expected, value);
    return open(none, expected, mistakes);
  }

  /** Empty after a mistake. */
  public Optional<ObjectReader> tagged(Property<Shape.Tagged> property) {
    return required(property.name(), FileError.AN_OBJECT.of())
        .flatMap(value -> of(value, property.shape(), mistakes));
  }
}
