package io.lifeboat.console.application.text;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import io.lifeboat.cluster.scenario.ObjectReader;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/** A text of a drill. If the file gives one language only, both show that text. */
public record BilingualText(String english, String chinese) implements Translated {
  /** The field for a text that is the same in every language. */
  public static final String PLAIN = "text";

  public static final int MAX_CHARS = 2_000;

  private static final String ENGLISH = "en";
  private static final String CHINESE = "zh";

  /** A message in both languages. */
  public static BilingualText of(Text text) {
    return new BilingualText(
        Messages.of(Language.ENGLISH).format(text), Messages.of(Language.CHINESE).format(text));
  }

  /** The form that {@link #read} reads. */
  public ObjectNode toJson() {
    return JsonMappers.ONE_LINE.createObjectNode().put(ENGLISH, english).put(CHINESE, chinese);
  }

  /** The names of the fields that can hold a text. */
  public static List<String> fields() {
    return List.of(PLAIN, ENGLISH, CHINESE);
  }

  /** A field whose value is a string, or an object with texts by language. */
  public static Property<Shape.Obj> property(String name, int mostChars) {
    return Property.of(name, shape(FileError.TEXTS_BY_LANGUAGE.of(), mostChars));
  }

  /** An object with a text and these other fields, such as a cue. It may be a plain string. */
  public static Shape.Obj shape(Phrase what, int mostChars, Property<?>... others) {
    Property<Shape.Text> plain =
        Property.text(PLAIN, FileError.TEXT_UP_TO.of(mostChars), mostChars).optional();
    return new Shape.Obj(what, List.of(others), plain)
        .with(List.of(plain, like(plain, ENGLISH), like(plain, CHINESE)));
  }

  private static Property<Shape.Text> like(Property<Shape.Text> plain, String language) {
    return Property.of(language, plain.shape()).optional();
  }

  public static BilingualText read(ObjectReader parent, Property<Shape.Obj> property) {
    return read(parent.object(property));
  }

  /** Reads the text of an object with such a {@link #shape}. */
  public static BilingualText read(ObjectReader object) {
    Property<Shape.Text> plain = Objects.requireNonNull(object.shape().shorthand());
    Property<Shape.Text> english = like(plain, ENGLISH);
    Property<Shape.Text> chinese = like(plain, CHINESE);
    if (!object.has(english) && !object.has(chinese)) {
      String text = object.text(plain);
      return new BilingualText(text, text);
    }
    if (object.has(plain)) {
      object.report(object.place(plain), FileError.TEXT_OR_LANGUAGES.of());
    }
    return new BilingualText(
        object.text(object.has(english) ? english : chinese),
        object.text(object.has(chinese) ? chinese : english));
  }

  @Override
  public String in(Language language) {
    return switch (language) {
      case ENGLISH -> english;
      case CHINESE -> chinese;
    };
  }
}
