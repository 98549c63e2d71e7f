package io.lifeboat.console.application.text;

import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.cluster.scenario.Fields;
import io.lifeboat.cluster.scenario.Located;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import java.util.List;
import java.util.stream.Stream;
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

  /** These field names, followed by those that can hold a text. */
  public static List<String> fields(String... others) {
    return Stream.concat(Stream.of(others), Stream.of(PLAIN, ENGLISH, CHINESE)).toList();
  }

  /** Reads a field whose value is a string, or an object with texts by language. */
  public static BilingualText read(String file, Fields parent, String name, int mostChars)
      throws BadScenarioException {
    if (parent.value(name, FileError.A_TEXT.of()) instanceof Located.Obj object) {
      return read(new Fields(file, object, FileError.TEXTS_BY_LANGUAGE.of(), fields()), mostChars);
    }
    String text = parent.text(name, FileError.TEXT_UP_TO.of(mostChars), mostChars);
    return new BilingualText(text, text);
  }

  /** Reads a text from an object that may have other fields too, such as a cue. */
  public static BilingualText read(Fields fields, int mostChars) throws BadScenarioException {
    Phrase expected = FileError.TEXT_UP_TO.of(mostChars);
    if (!fields.has(ENGLISH) && !fields.has(CHINESE)) {
      String text = fields.text(PLAIN, expected, mostChars);
      return new BilingualText(text, text);
    }
    if (fields.has(PLAIN)) {
      throw fields.problem(fields.place(PLAIN), FileError.TEXT_OR_LANGUAGES.of());
    }
    return new BilingualText(
        fields.text(fields.has(ENGLISH) ? ENGLISH : CHINESE, expected, mostChars),
        fields.text(fields.has(CHINESE) ? CHINESE : ENGLISH, expected, mostChars));
  }

  @Override
  public String in(Language language) {
    return switch (language) {
      case ENGLISH -> english;
      case CHINESE -> chinese;
    };
  }
}
