package io.lifeboat.cluster.scenario;

import io.lifeboat.cluster.format.JsonSchema;
import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.JsonErrors;
import io.lifeboat.cluster.text.JsonMappers;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.PlainLine;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;

/** A JSON value with its location in the file. */
public sealed interface Located {
  Place place();

  /** The kind of value, for "found …". */
  default Phrase describe() {
    return switch (this) {
      case Obj _ -> FileError.AN_OBJECT.of();
      case Arr _ -> FileError.A_LIST.of();
      case Text(Place _, String text) -> Phrase.verbatim("\"" + PlainLine.abbreviate(text) + "\"");
      case Num(Place _, BigDecimal number) -> Phrase.verbatim(number.toString());
      case Bool(Place _, boolean value) -> Phrase.verbatim(String.valueOf(value));
      case Null _ -> Phrase.verbatim("null");
    };
  }

  /** Line and column, both counted from 1. */
  record Place(int line, int column) {
    static Place of(TokenStreamLocation location) {
      return new Place(Math.max(1, location.getLineNr()), Math.max(1, location.getColumnNr()));
    }
  }

  /** A field's value, with the separate location of its name. */
  record Field(Place place, Located value) {}

  record Obj(Place place, Map<String, Field> fields) implements Located {}

  record Arr(Place place, List<Located> items) implements Located {}

  record Text(Place place, String text) implements Located {}

  record Num(Place place, BigDecimal number) implements Located {}

  record Bool(Place place, boolean value) implements Located {}

  record Null(Place place) implements Located {}

  /**
   * Reads one JSON document, which may have comments and trailing commas. The field that names its
   * schema is left out.
   */
  static Located parse(String file, String text) throws BadScenarioException {
    try (JsonParser parser = JsonMappers.parser(text)) {
      return new Reader(file, parser).readDocument();
    }
  }

  /** Parses the tokens in one pass. */
  final class Reader {

    private final String file;
    private final JsonParser parser;

    private Reader(String file, JsonParser parser) {
      this.file = file;
      this.parser = parser;
    }

    private Located readDocument() throws BadScenarioException {
      try {
        parser.nextToken();
        Located document = readValue();
        if (parser.nextToken() != null) {
          throw problem(currentPlace(), FileError.END_EXPECTED.of());
        }
        if (document instanceof Obj object) {
          object.fields().remove(JsonSchema.FIELD);
        }
        return document;
      } catch (JacksonException e) {
        // The parser reports no location when a limit is exceeded.
        TokenStreamLocation at =
            e.getLocation() == null ? parser.currentLocation() : e.getLocation();
        BadScenarioException bad =
            problem(
                Place.of(at), FileError.NOT_JSON.of(PlainLine.abbreviate(JsonErrors.describe(e))));
        bad.initCause(e);
        throw bad;
      }
    }

    private Located readValue() throws BadScenarioException {
      Place place = currentPlace();
      JsonToken token = parser.currentToken();
      if (token == null) {
        throw problem(place, FileError.OBJECT_MISSING.of());
      }
      return switch (token) {
        case START_OBJECT -> readObject(place);
        case START_ARRAY -> readArray(place);
        case VALUE_STRING -> new Text(place, parser.getString());
        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(place);
        case VALUE_TRUE -> new Bool(place, true);
        case VALUE_FALSE -> new Bool(place, false);
        case VALUE_NULL -> new Null(place);
        case NOT_AVAILABLE, END_OBJECT, END_ARRAY, PROPERTY_NAME, VALUE_EMBEDDED_OBJECT ->
            throw problem(place, FileError.VALUE_EXPECTED.of());
      };
    }

    private Num number(Place place) throws BadScenarioException {
      try {
        return new Num(place, parser.getDecimalValue());
      } catch (JacksonException e) {
        // The exponent is too large for a decimal.
        BadScenarioException bad =
            problem(place, FileError.NOT_JSON.of(FileError.NO_NUMBER.of(parser.getString())));
        bad.initCause(e);
        throw bad;
      }
    }

    private Obj readObject(Place place) throws BadScenarioException {
      Map<String, Field> fields = new LinkedHashMap<>();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        Place namePlace = currentPlace();
        String name = parser.currentName();
        parser.nextToken();
        if (fields.put(name, new Field(namePlace, readValue())) != null) {
          throw problem(namePlace, FileError.FIELD_TWICE.of(PlainLine.abbreviate(name)));
        }
      }
      return new Obj(place, fields);
    }

    private Arr readArray(Place place) throws BadScenarioException {
      List<Located> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(readValue());
      }
      return new Arr(place, items);
    }

    private Place currentPlace() {
      return Place.of(parser.currentTokenLocation());
    }

    private BadScenarioException problem(Place place, Phrase message) {
      return new BadScenarioException(file, place.line(), place.column(), message);
    }
  }
}
