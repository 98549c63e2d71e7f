package io.lifeboat.cluster.hunt;

import io.lifeboat.cluster.text.JsonMappers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Values of scenario files, written on one line as people write them. */
final class Json {
  private Json() {}

  /** Names and values in turn. The map keeps their order, and can be changed. */
  static Map<String, Object> fields(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(namesAndValues[i].toString(), namesAndValues[i + 1]);
    }
    return fields;
  }

  static String externalName(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static String of(Object value) {
    return switch (value) {
      case Map<?, ?> fields ->
          fields.entrySet().stream()
              .map(field -> of(field.getKey()) + ": " + of(field.getValue()))
              .collect(Collectors.joining(", ", "{", "}"));
      case List<?> items ->
          items.stream().map(Json::of).collect(Collectors.joining(", ", "[", "]"));
      case Enum<?> constant -> of(externalName(constant));
      case String text -> JsonMappers.ONE_LINE.writeValueAsString(text);
      default -> value.toString();
    };
  }
}
