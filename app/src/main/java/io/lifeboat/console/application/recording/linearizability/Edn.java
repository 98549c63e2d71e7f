package io.lifeboat.console.application.recording.linearizability;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An EDN value with its position in the file.
 *
 * @param text the content of a string; the name of a keyword without colon and namespace; for other
 *     values their source text
 * @param items the items of a list, a vector or a set; for a map its keys and values, alternating
 */
record Edn(Form kind, String text, List<Edn> items, long line, int column) {

  enum Form {
    NIL,
    STRING,
    KEYWORD,
    /** Numbers, symbols, characters, true and false. */
    WORD,
    LIST,
    SET,
    MAP
  }

  Edn {
    items = List.copyOf(items);
  }

  /** The value for a key of a map, or null. */
  @Nullable Edn get(String key) {
    for (int at = 0; at + 1 < items.size(); at += 2) {
      Edn name = items.get(at);
      if (name.text().equals(key) && name.items().isEmpty()) {
        return items.get(at + 1);
      }
    }
    return null;
  }

  boolean is(Form other) {
    return kind == other;
  }

  boolean isPair() {
    return kind == Form.LIST && items.size() == 2;
  }

  /** The value as text, a string without its quotes; null for nil. */
  @Nullable String value() {
    return kind == Form.NIL ? null : kind == Form.STRING ? text : toEdn();
  }

  /** The value in EDN. Two values have the same text if and only if they are equal. */
  String toEdn() {
    return switch (kind) {
      case NIL -> "nil";
      case KEYWORD -> ":" + text;
      case WORD -> text;
      case STRING -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
      case LIST -> items.stream().map(Edn::toEdn).collect(Collectors.joining(" ", "[", "]"));
      case SET ->
          items.stream().map(Edn::toEdn).sorted().collect(Collectors.joining(" ", "#{", "}"));
      case MAP ->
          IntStream.range(0, items.size() / 2)
              .mapToObj(at -> items.get(2 * at).toEdn() + " " + items.get(2 * at + 1).toEdn())
              .sorted()
              .collect(Collectors.joining(" ", "{", "}"));
    };
  }
}
