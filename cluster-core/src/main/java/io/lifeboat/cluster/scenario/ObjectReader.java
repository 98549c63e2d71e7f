package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located.Place;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one object by their descriptions. Unlike {@link Fields}, it notes a mistake
 * and goes on with a stand-in, so that one pass finds all mistakes of a file.
 *
 * <p>It is public for the console's parsers, and not part of the supported Java interface.
 */
public final class ObjectReader {
  private static final String NO_TEXT = "?";

  private final Fields fields;
  private final Shape.Obj shape;
  private final Mistakes mistakes;
  private final int reportsBefore;
  private String tag = "";

  private ObjectReader(Located.Obj object, Shape.Obj shape, Mistakes mistakes) {
    this.shape = shape;
    this.mistakes = mistakes;
    this.reportsBefore = mistakes.reports();
    this.fields = new Fields(mistakes.file(), knownFields(object));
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

  /** Reads an object of one of several kinds; empty if its kind is not known. */
  public static Optional<ObjectReader> of(Located value, Shape.Tagged shape, Mistakes mistakes) {
    try {
      Fields open = Fields.open(mistakes.file(), value, shape.what());
      String word = open.word(shape.tag(), shape.kinds().keySet());
      ObjectReader reader = of(value, ScenarioParser.lookUp(shape.kinds(), word), mistakes);
      reader.tag = word;
      return Optional.of(reader);
    } catch (BadScenarioException e) {
      report(e, mistakes);
      return Optional.empty();
    }
  }

  /** An empty object in place of one that was reported. What it lacks is no further mistake. */
  private static ObjectReader standIn(Place place, Shape.Obj shape, Mistakes mistakes) {
    Mistakes unheard = new Mistakes(mistakes.file());
    ObjectReader reader = new ObjectReader(new Located.Obj(place, Map.of()), shape, unheard);
    reader.report(place, Phrase.EMPTY);
    return reader;
  }

  /** Reads some fields of an object whose names have been checked, and throws a mistake. */
  public static <T> T strictly(Fields fields, Function<ObjectReader, T> parser)
      throws BadScenarioException {
    List<Property<?>> any =
        fields.names().stream().<Property<?>>map(name -> Property.flag(name)).toList();
    Shape.Obj shape = new Shape.Obj(Phrase.EMPTY, any, null);
    return strictly(fields.file(), mistakes -> parser.apply(of(fields.object(), shape, mistakes)));
  }

  /** Runs a parser, and throws its first mistake. The others are suppressed exceptions. */
  public static <T> T strictly(String file, Function<Mistakes, T> parser)
      throws BadScenarioException {
    Mistakes mistakes = new Mistakes(file);
    T result = parser.apply(mistakes);
    List<BadScenarioException> all =
        mistakes.all().stream()
            .map(
                each ->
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
    Fields given = new Fields(mistakes.file(), object);
    Map<String, Located.Field> known = new LinkedHashMap<>();
    object
        .fields()
        .forEach(
            (name, field) -> {
              if (names.contains(name)) {
                known.put(name, field);
              } else {
                Phrase error =
                    FileError.UNKNOWN_FIELD_IN.of(PlainLine.abbreviate(name), shape.what());
                report(given.unknown(field.place(), error, name, names), mistakes);
                KeywordMatcher.nearest(name, names)
                    .ifPresent(meant -> known.putIfAbsent(meant, field));
              }
            });
    return new Located.Obj(object.place(), known);
  }

  /** The same object, with another value in a field of its shape. */
  public ObjectReader with(Property<?> property, Located value) {
    Map<String, Located.Field> changed = new LinkedHashMap<>(fields.object().fields());
    changed.put(property.name(), new Located.Field(value.place(), value));
    ObjectReader reader = new ObjectReader(new Located.Obj(place(), changed), shape, mistakes);
    reader.tag = tag;
    return reader;
  }

  // Mistakes

  /** Reads something with {@link Fields}. */
  public interface Read<T> {
    T from(Fields fields) throws BadScenarioException;
  }

  /** What was read, or the stand-in after a mistake. */
  public <T> T attempt(Read<T> read, T standIn) {
    try {
      return read.from(fields);
    } catch (BadScenarioException e) {
      report(e, mistakes);
      return standIn;
    }
  }

  private static void report(BadScenarioException e, Mistakes mistakes) {
    mistakes.add(new Mistakes.Position(e.line(), e.column()), e.phrase());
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
    return fields.has(property.name());
  }

  /** A field's value as it is written. */
  public Optional<Located> value(Property<?> property) {
    return Optional.ofNullable(fields.object().fields().get(property.name()))
        .map(Located.Field::value);
  }

  public Place place() {
    return fields.place();
  }

  /** The place of a field's value, or of the object if it lacks the field. */
  public Place place(Property<?> property) {
    return value(property).map(Located::place).orElse(place());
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
        : attempt(it -> it.wholeNumber(property.name(), least, most), usual == null ? most : usual);
  }

  public long wholeNumberUpTo(Property<Shape.Whole> property, long most) {
    return wholeNumber(property, property.shape().least(), most);
  }

  /** An optional number whose default depends on other fields. */
  public long wholeNumberOr(Property<Shape.Whole> property, long otherwise) {
    Shape.Whole range = property.shape();
    return attempt(
        it -> it.wholeNumber(property.name(), range.least(), range.most(), otherwise), otherwise);
  }

  public double number(Property<Shape.Decimal> property) {
    Shape.Decimal range = property.shape();
    Double usual = range.usual();
    return usual != null && !has(property)
        ? usual
        : attempt(it -> it.number(property.name(), range.least(), range.most()), range.most());
  }

  public boolean yesOrNo(Property<Shape.Flag> property) {
    Boolean usual = property.shape().usual();
    if (usual != null && !has(property)) {
      return usual;
    }
    return attempt(it -> it.yesOrNo(property.name()), false);
  }

  public String text(Property<Shape.Text> property) {
    Shape.Text text = property.shape();
    return attempt(it -> it.text(property.name(), text.expected(), text.mostChars()), NO_TEXT);
  }

  String anyText(Property<Shape.AnyText> property) {
    return attempt(it -> it.anyText(property.name(), property.shape()), NO_TEXT);
  }

  public String name(Property<Shape.Name> property) {
    return attempt(it -> it.name(property.name()), NO_TEXT);
  }

  /** Null if it is omitted. */
  public @Nullable String policy(Property<Shape.PolicyFile> property) {
    return has(property)
        ? attempt(it -> Optional.of(it.policy(property.name())), Optional.<String>empty())
            .orElse(null)
        : null;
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
    String word = attempt(it -> it.word(property.name(), words), "");
    return word.isEmpty() ? likelyWord(property, words) : word;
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
    return attempt(it -> it.wordItems(property.name(), meanings.keySet()), List.<Located>of())
        .stream()
        .map(item -> attempt(it -> it.word(property.name(), item, meanings.keySet(), error), ""))
        .map(meanings::get)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Empty if an optional list is omitted. */
  public List<Located> list(Property<Shape.ListOf> property) {
    Shape.ListOf list = property.shape();
    return !property.isRequired() && !has(property)
        ? List.of()
        : attempt(
            it -> it.list(property.name(), list.expected(), list.least(), list.most()), List.of());
  }

  /** An omitted optional object is read as an empty one. */
  public ObjectReader object(Property<Shape.Obj> property) {
    Shape.Obj inner = property.shape();
    if (!property.isRequired() && !has(property)) {
      return of(new Located.Obj(place(), Map.of()), inner, mistakes);
    }
    Property<Shape.Text> shorthand = inner.shorthand();
    Read<Optional<Located>> read =
        it -> {
          Phrase expected = (shorthand == null ? FileError.AN_OBJECT : FileError.A_TEXT).of();
          Located value = it.value(property.name(), expected);
          if (shorthand != null && !(value instanceof Located.Obj)) {
            // Here, a mistake in the text can name the field that the user wrote.
            it.text(property.name(), shorthand.shape().expected(), shorthand.shape().mostChars());
          }
          return Optional.of(value);
        };
    return attempt(read, Optional.empty())
        .map(value -> of(value, inner, mistakes))
        .orElseGet(() -> standIn(place(), inner, mistakes));
  }

  /** Empty after a mistake. */
  public Optional<ObjectReader> tagged(Property<Shape.Tagged> property) {
    return attempt(
        it -> of(it.value(property.name(), FileError.AN_OBJECT.of()), property.shape(), mistakes),
        Optional.empty());
  }
}
