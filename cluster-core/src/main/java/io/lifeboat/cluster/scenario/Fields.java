package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.Alternatives;
import io.lifeboat.cluster.format.Mistakes;
import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.Located.Place;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the fields of one object through an {@link ObjectReader}, and throws the first mistake.
 *
 * @deprecated use {@link ObjectReader}, which finds all mistakes of a file
 */
@Deprecated
public final class Fields {
  private final String file;
  private final Located.Obj object;

  public Fields(String file, Located value, Phrase what, List<String> allowed)
      throws BadScenarioException {
    this(
        file,
        asObject(
            file,
            value,
            mistakes -> ObjectReader.of(value, ObjectReader.shapeOf(what, allowed), mistakes)));
  }

  public Fields(String file, Located value, String what, List<String> allowed)
      throws BadScenarioException {
    this(file, value, Phrase.verbatim(what), allowed);
  }

  Fields(String file, Located.Obj object) {
    this.file = file;
    this.object = object;
  }

  public static Fields open(String file, Located value, Phrase what) throws BadScenarioException {
    return new Fields(
        file, asObject(file, value, mistakes -> ObjectReader.open(value, what, mistakes)));
  }

  public static Located.Obj asObject(String file, Located value, String what)
      throws BadScenarioException {
    return open(file, value, Phrase.verbatim(what)).object;
  }

  private static Located.Obj asObject(
      String file, Located value, Function<Mistakes, ObjectReader> check)
      throws BadScenarioException {
    ObjectReader.strictly(file, check);
    return (Located.Obj) value;
  }

  <T> T read(Function<ObjectReader, T> parser) throws BadScenarioException {
    return ObjectReader.strictly(
        file, mistakes -> parser.apply(ObjectReader.open(object, Phrase.EMPTY, mistakes)));
  }

  /** The same object with another name in error messages. */
  Fields in(String otherFile) {
    return new Fields(otherFile, object);
  }

  public Set<String> names() {
    return object.fields().keySet();
  }

  public boolean has(String name) {
    return names().contains(name);
  }

  public Place place() {
    return object.place();
  }

  public Place place(String name) throws BadScenarioException {
    return value(name, FileError.A_VALUE.of()).place();
  }

  public Located value(String name, Phrase expected) throws BadScenarioException {
    return read(it -> it.required(name, expected)).orElseThrow();
  }

  public Located value(String name, String expected) throws BadScenarioException {
    return value(name, Phrase.verbatim(expected));
  }

  public Fields object(String name, Phrase what, List<String> allowed) throws BadScenarioException {
    return new Fields(file, value(name, FileError.AN_OBJECT.of()), what, allowed);
  }

  public long wholeNumber(String name, long least, long most) throws BadScenarioException {
    return read(it -> it.wholeNumber(Property.whole(name, least, most)));
  }

  public long wholeNumber(String name, long least, long most, long otherwise)
      throws BadScenarioException {
    return has(name) ? wholeNumber(name, least, most) : otherwise;
  }

  public double number(String name, double least, double most) throws BadScenarioException {
    return read(it -> it.number(Property.decimal(name, least, most)));
  }

  public double number(String name, Located value, double least, double most)
      throws BadScenarioException {
    return read(it -> it.number(name, value, new Shape.Decimal(least, most, null)));
  }

  public boolean yesOrNo(String name) throws BadScenarioException {
    return read(it -> it.yesOrNo(Property.flag(name)));
  }

  public boolean yesOrNo(String name, boolean otherwise) throws BadScenarioException {
    return has(name) ? yesOrNo(name) : otherwise;
  }

  public String text(String name) throws BadScenarioException {
    return read(it -> it.anyText(Property.anyText(name)));
  }

  public String text(String name, Phrase expected, int mostChars) throws BadScenarioException {
    return read(it -> it.text(Property.text(name, expected, mostChars)));
  }

  public String text(String name, String expected, int mostChars) throws BadScenarioException {
    return text(name, Phrase.verbatim(expected), mostChars);
  }

  public String name(String name) throws BadScenarioException {
    return read(it -> it.name(Property.of(name, new Shape.Name())));
  }

  public String policy(String name) throws BadScenarioException {
    return read(it -> it.findPolicy(name)).orElseThrow();
  }

  public <E extends Enum<E>> E constant(String name, Class<E> type) throws BadScenarioException {
    return read(it -> it.word(Property.constant(name, type)));
  }

  public String word(String name, Collection<String> words) throws BadScenarioException {
    return read(it -> it.word(Property.word(name, words)));
  }

  public List<String> words(String name, Collection<String> words, Function<String, Phrase> error)
      throws BadScenarioException {
    return new ArrayList<>(
        this.<List<String>>read(
            it -> it.words(Property.words(name, Shape.Words.of(words)), error)));
  }

  public List<Located> list(String name, Phrase expected, int least, int most)
      throws BadScenarioException {
    return read(it -> it.items(name, expected, least, most));
  }

  public List<Located> list(String name, String expected, int least, int most)
      throws BadScenarioException {
    return list(name, Phrase.verbatim(expected), least, most);
  }

  public BadScenarioException wrong(String name, Phrase expected, Located value, Place place) {
    return problem(place, ObjectReader.mustBe(name, expected, value));
  }

  public BadScenarioException wrong(String name, String expected, Located value, Place place) {
    return wrong(name, Phrase.verbatim(expected), value, place);
  }

  public BadScenarioException problem(Place place, Phrase message) {
    return new BadScenarioException(file, place.line(), place.column(), message);
  }

  public BadScenarioException problem(Place place, Phrase error, Phrase expected) {
    return problem(place, FileError.EXPECTED.of(error, expected));
  }

  public BadScenarioException problem(Place place, String message) {
    return problem(place, Phrase.verbatim(message));
  }

  public static Phrase anyOf(Collection<String> words) {
    return Alternatives.anyOf(words);
  }

  public static String oneOf(Collection<String> words) {
    return anyOf(words).toString();
  }

  public static String suggestion(String word, Collection<String> known) {
    return Alternatives.withSuggestion(Phrase.EMPTY, word, known).toString();
  }
}
