package io.lifeboat.cluster.format;

import io.lifeboat.cluster.text.JsonMappers;
import java.util.Collection;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a shape as a JSON Schema of draft 7, which editors support best. The schema has each word
 * in its plain spelling only, and no rule that depends on another field, except for the names of a
 * system.
 */
public final class JsonSchema {
  /** The field of a file that names its schema for an editor. */
  public static final String FIELD = "$schema";

  private final ObjectNode definitions = node();

  /** Whether any text may name a node, and not only its id. */
  private boolean takesOwnNames = true;

  private boolean hasOwnNames;

  private JsonSchema() {}

  public static String of(String title, Shape.Obj document) {
    JsonSchema writer = new JsonSchema();
    ObjectNode schema =
        node().put(FIELD, "http://json-schema.org/draft-07/schema#").put("title", title);
    // Visual Studio Code reads these two.
    schema.put("allowComments", true).put("allowTrailingCommas", true);
    schema.setAll(writer.object(document));
    schema.withObjectProperty("properties").set(FIELD, type("string"));
    if (writer.hasOwnNames) {
      // Only a system brings names, so a misspelt target in any other file is still found.
      writer.takesOwnNames = false;
      ObjectNode withSystem = node();
      withSystem.putArray("required").add("system");
      ArrayNode places = schema.putObject("if").putArray("anyOf").add(withSystem);
      places.add(withTag(node(), "cluster", withSystem));
      schema.set("else", writer.object(document).put("additionalProperties", true));
    }
    schema.set("definitions", writer.definitions);
    return JsonMappers.INDENTED.writeValueAsString(schema);
  }

  private ObjectNode write(Shape shape) {
    return switch (shape) {
      case Shape.Whole(long least, long most, Long usual) -> {
        ObjectNode number = type("integer").put("minimum", least);
        yield withDefault(most == Long.MAX_VALUE ? number : number.put("maximum", most), usual);
      }
      case Shape.Decimal(double least, double most, Double usual) ->
          withDefault(type("number").put("minimum", least).put("maximum", most), usual);
      case Shape.Flag(Boolean usual) -> withDefault(type("boolean"), usual);
      case Shape.Text text -> type("string").put("minLength", 1).put("maxLength", text.mostChars());
      case Shape.AnyText text ->
          type("string").put("minLength", text.leastChars()).put("maxLength", text.mostChars());
      case Shape.Name _ -> matching(Shape.Name.PATTERN);
      case Shape.PolicyFile _ -> matching(Shape.PolicyFile.PATTERN);
      case Shape.Null _ -> type("null");
      case Shape.Words<?> words -> withDefault(oneOf(words.meanings().keySet()), usualWord(words));
      case Shape.WordList<?> list -> array(list.words(), 1, list.words().meanings().size());
      case Shape.ListOf list -> array(list.item(), list.least(), list.most());
      case Shape.Obj object -> objectOrShorthand(object);
      case Shape.MapOf map ->
          type("object")
              .put("maxProperties", map.most())
              .set("additionalProperties", write(map.value()));
      case Shape.Tagged tagged -> reference(tagged);
      case Shape.AnyOf any -> {
        ObjectNode schema = node();
        hasOwnNames |= any.options().contains(Shape.Text.OWN_NAME);
        any.options().stream()
            .filter(option -> takesOwnNames || !option.equals(Shape.Text.OWN_NAME))
            .forEach(option -> schema.withArrayProperty("anyOf").add(write(option)));
        yield schema;
      }
    };
  }

  private ObjectNode array(Shape item, int least, int most) {
    return type("array").put("minItems", least).put("maxItems", most).set("items", write(item));
  }

  private ObjectNode objectOrShorthand(Shape.Obj object) {
    Property<Shape.Text> shorthand = object.shorthand();
    if (shorthand == null) {
      return object(object);
    }
    ObjectNode schema = node();
    schema.putArray("anyOf").add(write(shorthand.shape())).add(object(object));
    return schema;
  }

  private ObjectNode object(Shape.Obj object) {
    ObjectNode schema = type("object").put("additionalProperties", false);
    ObjectNode properties = schema.putObject("properties");
    for (Property<?> property : object.properties()) {
      properties.set(property.name(), write(property.shape()));
      if (property.isRequired()) {
        schema.withArrayProperty("required").add(property.name());
      }
    }
    return schema;
  }

  private ObjectNode reference(Shape.Tagged tagged) {
    String id = tagged.id() + (takesOwnNames ? "" : "-without-system");
    if (!definitions.has(id)) {
      definitions.set(id, tagged(tagged));
    }
    return node().put("$ref", "#/definitions/" + id);
  }

  /** With a condition for each kind, an editor offers and checks only the fields of that kind. */
  private ObjectNode tagged(Shape.Tagged tagged) {
    ObjectNode schema = withTag(type("object"), tagged.tag(), oneOf(tagged.kinds().keySet()));
    ArrayNode cases = schema.putArray("allOf");
    tagged
        .kinds()
        .forEach((word, kind) ->
            cases
                .addObject()
                .set("if", withTag(node(), tagged.tag(), node().put("const", word)))
                .set("then", object(kind)));
    return schema;
  }

  private static ObjectNode withTag(ObjectNode schema, String tag, ObjectNode values) {
    schema.putArray("required").add(tag);
    schema.putObject("properties").set(tag, values);
    return schema;
  }

  private static @Nullable String usualWord(Shape.Words<?> words) {
    return words.meanings().keySet().stream()
        .filter(word -> words.usual() != null && words.usual().equals(words.meanings().get(word)))
        .findFirst()
        .orElse(null);
  }

  private static ObjectNode withDefault(ObjectNode schema, @Nullable Object usual) {
    return usual == null ? schema : schema.putPOJO("default", usual);
  }

  private static ObjectNode oneOf(Collection<String> words) {
    ObjectNode schema = node();
    words.forEach(schema.putArray("enum")::add);
    return schema;
  }

  private static ObjectNode matching(Pattern pattern) {
    return type("string").put("pattern", "^" + pattern.pattern() + "$");
  }

  private static ObjectNode type(String name) {
    return node().put("type", name);
  }

  private static ObjectNode node() {
    return JsonMappers.ONE_LINE.createObjectNode();
  }
}
