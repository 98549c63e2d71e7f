package io.lifeboat.console.application.files;

import io.lifeboat.cluster.text.JsonErrors;
import io.lifeboat.cluster.text.Words;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads a small JSON file that people may edit. Anything unexpected is refused with its line and
 * column, because an ignored typo would silently disable a setting.
 */
public final class JsonFileReader {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .build();

  private final JsonParser parser;

  private JsonFileReader(JsonParser parser) {
    this.parser = parser;
  }

  /** Reads a value at the current position. */
  @FunctionalInterface
  public interface Value<T> {
    T read(JsonFileReader reader) throws BadJsonFileException;
  }

  /** Reads the value of a field. */
  @FunctionalInterface
  public interface Field {
    void read(String name) throws BadJsonFileException;
  }

  /** Reads an item of a list. */
  @FunctionalInterface
  public interface Item {
    void read() throws BadJsonFileException;
  }

  /** Writes a document in the format that this class reads. */
  public static String write(Object document) {
    return MAPPER.writeValueAsString(document) + "\n";
  }

  /** Reads a whole document. */
  public static <T> T read(String json, Value<T> value) throws BadJsonFileException {
    try (JsonParser parser = MAPPER.createParser(json)) {
      JsonFileReader reader = new JsonFileReader(parser);
      parser.nextToken();
      T read = value.read(reader);
      if (parser.nextToken() != null) {
        throw reader.expected(Text.of(FactsMsg.EXPECTED_END));
      }
      return read;
    } catch (JacksonException e) {
      BadJsonFileException bad =
          expected(
              e.getLocation(),
              Text.of(FactsMsg.EXPECTED_JSON, Phrases.toText(JsonErrors.describe(e))));
      bad.initCause(e);
      throw bad;
    }
  }

  /** Reads an object that may contain only these fields. */
  public void object(List<String> names, Field field) throws BadJsonFileException {
    object(
        name -> {
          if (!names.contains(name)) {
            throw expected(Text.of(FactsMsg.EXPECTED_KNOWN, name, names));
          }
          parser.nextToken();
          field.read(name);
        },
        false);
  }

  /** Reads an object with fields of any name. */
  public void object(Field field) throws BadJsonFileException {
    object(field, true);
  }

  private void object(Field field, boolean atValue) throws BadJsonFileException {
    require(JsonToken.START_OBJECT, Text.of(FactsMsg.EXPECTED_OBJECT));
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      if (atValue) {
        parser.nextToken();
      }
      field.read(name);
    }
  }

  /**
   * Reads a list.
   *
   * @param otherwise what was expected, for the error message
   */
  public void list(Text otherwise, Item item) throws BadJsonFileException {
    require(JsonToken.START_ARRAY, otherwise);
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      item.read();
    }
  }

  /** Reads a string. */
  public String text(String name) throws BadJsonFileException {
    require(JsonToken.VALUE_STRING, Text.of(FactsMsg.EXPECTED_NAME, name));
    return parser.getString();
  }

  /** Reads one of these words, in any unambiguous spelling. */
  public String oneOf(String name, List<String> values) throws BadJsonFileException {
    String value = parser.currentToken() == JsonToken.VALUE_STRING ? parser.getString() : "";
    return Words.find(value, values)
        .orElseThrow(() -> expected(Text.of(FactsMsg.EXPECTED_ONE_OF, name, values)));
  }

  /** Reads a number in this range. */
  public double number(String name, double least, double most) throws BadJsonFileException {
    JsonToken token = parser.currentToken();
    boolean isNumber = token != null && token.isNumeric();
    double value = isNumber ? parser.getDoubleValue() : Double.NaN;
    if (!(value >= least && value <= most)) {
      throw expected(Text.of(FactsMsg.EXPECTED_NUMBER, name, least, most));
    }
    return value;
  }

  /** Reads true or false. */
  public boolean truth(String name) throws BadJsonFileException {
    JsonToken token = parser.currentToken();
    if (token == null || !token.isBoolean()) {
      throw expected(Text.of(FactsMsg.EXPECTED_TRUTH, name));
    }
    return token == JsonToken.VALUE_TRUE;
  }

  private void require(JsonToken token, Text otherwise) throws BadJsonFileException {
    @Nullable JsonToken found = parser.currentToken();
    if (found != token) {
      throw expected(otherwise);
    }
  }

  /** The current position, for reporting an error that is found later. */
  public TokenStreamLocation place() {
    return parser.currentTokenLocation();
  }

  private BadJsonFileException expected(Text what) {
    return expected(place(), what);
  }

  /** Creates an error at this position. */
  public static BadJsonFileException expected(@Nullable TokenStreamLocation at, Text what) {
    return new BadJsonFileException(
        at == null ? 1 : Math.max(1, at.getLineNr()),
        at == null ? 1 : Math.max(1, at.getColumnNr()),
        what);
  }
}
