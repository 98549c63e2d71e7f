package io.lifeboat.console.application.recording.linearizability;

import io.lifeboat.console.application.recording.linearizability.Edn.Form;
import io.lifeboat.console.application.text.LinearizabilityMsg;
import io.lifeboat.console.application.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/** Reads operations in JSON as the EDN values that they stand for. */
final class JsonHistory {
  private static final Pattern START = Pattern.compile("\\s*+\\[?+\\s*+\\{\\s*+\"[^\"]*+\"\\s*+:");

  private JsonHistory() {}

  /** Whether the text starts with an object, or with an array of objects. */
  static boolean isJson(String text) {
    return START.matcher(text).lookingAt();
  }

  /** Reads objects that follow each other or stand in an array, one by one. */
  static void read(String text, EdnReader.Receiver to) throws HistoryFormatException {
    try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token != JsonToken.START_ARRAY && token != JsonToken.END_ARRAY) {
          to.accept(readValue(parser));
        }
      }
    } catch (JacksonException e) {
      TokenStreamLocation place = e.getLocation();
      HistoryFormatException mistake =
          new HistoryFormatException(
              place == null ? 1 : Math.max(1, place.getLineNr()),
              place == null ? 1 : Math.max(1, place.getColumnNr()),
              Text.of(LinearizabilityMsg.MISTAKE_JSON));
      mistake.initCause(e);
      throw mistake;
    }
  }

  /** The parser limits the depth. */
  private static Edn readValue(JsonParser parser) {
    TokenStreamLocation place = parser.currentTokenLocation();
    JsonToken token = parser.currentToken();
    List<Edn> items = new ArrayList<>();
    while (token.isStructStart() && !parser.nextToken().isStructEnd()) {
      items.add(readValue(parser));
    }
    Form form =
        switch (token) {
          case START_OBJECT -> Form.MAP;
          case START_ARRAY -> Form.LIST;
          case VALUE_STRING, PROPERTY_NAME -> Form.STRING;
          case VALUE_NULL -> Form.NIL;
          default -> Form.WORD;
        };
    String text = token.isStructStart() ? "" : parser.getString();
    return new Edn(form, text, items, place.getLineNr(), place.getColumnNr());
  }
}
