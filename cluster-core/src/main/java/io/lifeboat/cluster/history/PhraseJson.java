package io.lifeboat.cluster.history;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.cluster.text.Template;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * An explanation in JSON: {@code {"code": "NOT_RUNNING", "arguments": ["n1"]}}, or a string for
 * verbatim text.
 */
public final class PhraseJson {
  private PhraseJson() {}

  /** For a channel that carries only a string. */
  public static String write(Phrase phrase) {
    return FactJson.write(phrase);
  }

  /** Reads what {@link #write} wrote; any other text is verbatim. */
  public static Phrase read(String text) {
    try {
      return FactJson.read(text, Phrase.class);
    } catch (MalformedFactException e) {
      return Phrase.verbatim(text);
    }
  }

  static JacksonModule module() {
    return new SimpleModule()
        .addSerializer(Phrase.class, new Writer())
        .addDeserializer(Phrase.class, new Reader());
  }

  private static final class Writer extends ValueSerializer<Phrase> {
    @Override
    public void serialize(Phrase phrase, JsonGenerator json, SerializationContext context) {
      if (!(phrase.template() instanceof Explanation code)) {
        json.writeString(phrase.toString());
        return;
      }
      json.writeStartObject();
      json.writeStringProperty("code", code.name());
      context.defaultSerializeProperty("arguments", phrase.arguments(), json);
      json.writeEndObject();
    }
  }

  private static final class Reader extends ValueDeserializer<Phrase> {
    @Override
    public Phrase deserialize(JsonParser json, DeserializationContext context) {
      try {
        return toPhrase(context.readTree(json));
      } catch (IllegalArgumentException e) {
        return context.reportInputMismatch(this, "not an explanation");
      }
    }

    private static Phrase toPhrase(JsonNode node) {
      if (node.isString()) {
        return Phrase.verbatim(node.stringValue());
      }
      Template code = Explanation.valueOf(node.path("code").stringValue(""));
      if (node.size() != 2 || !(toArgument(node.path("arguments")) instanceof List<?> arguments)) {
        throw new IllegalArgumentException();
      }
      return code.of(arguments.toArray());
    }

    private static Object toArgument(JsonNode node) {
      if (node.isArray()) {
        return node.valueStream().map(Reader::toArgument).toList();
      }
      return node.isIntegralNumber() && node.canConvertToLong() ? node.longValue() : toPhrase(node);
    }
  }
}
