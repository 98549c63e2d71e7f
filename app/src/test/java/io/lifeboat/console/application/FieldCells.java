package io.lifeboat.console.application;

import static java.util.stream.Collectors.joining;

import io.lifeboat.cluster.format.Property;
import io.lifeboat.cluster.format.Shape;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the fields of one {@link ManualTable}, each with its values where it first appears. */
public final class FieldCells {
  /** The manual says once that no time may be longer. */
  private static final long HOUR_MS = 3_600_000;

  /** Longer lists, such as that of the alarms, have a table of their own. */
  private static final int MOST_WORDS = 10;

  private final Set<Property<?>> described = new HashSet<>();

  /** A table with a row for each field of the object, whose meaning is written in the page. */
  public static ManualTable tableOfFields(String title, Shape.Obj object) {
    ManualTable table = new ManualTable(title, "meaning");
    object.properties().forEach(field -> table.add(new FieldCells().of(field)));
    return table;
  }

  /** The field of an object with this name. */
  public static Shape shapeOf(Shape object, String name) {
    return ((Shape.Obj) object)
        .properties().stream()
            .filter(field -> field.name().equals(name))
            .findFirst()
            .orElseThrow()
            .shape();
  }

  /** The fields of an object, except those with these names. */
  public String of(Shape.Obj object, Collection<String> omitted) {
    return object.properties().stream()
        .filter(field -> !omitted.contains(field.name()))
        .map(this::of)
        .collect(joining(", "));
  }

  private String of(Property<?> field) {
    String values = described.add(field) ? values(field.shape()) : "";
    return "`%s`%s%s"
        .formatted(
            field.name(),
            field.isRequired() ? "" : "?",
            values.isEmpty() ? "" : " (" + values + ")");
  }

  private static String values(Shape shape) {
    return switch (shape) {
      case Shape.Whole(long least, long most, Long usual) -> withDefault(range(least, most), usual);
      case Shape.Decimal(double least, double most, Double usual) ->
          withDefault(plain(least) + "–" + plain(most), usual == null ? null : plain(usual));
      case Shape.Flag(Boolean usual) -> usual == null ? "true/false" : withDefault("", usual);
      case Shape.Words<?> words -> choices(words);
      case Shape.WordList<?> list -> choices(list.words());
      default -> "";
    };
  }

  private static String range(long least, long most) {
    if (most >= Integer.MAX_VALUE || most == HOUR_MS || most == HOUR_MS - 1) {
      return least > 1 ? "at least " + least : "";
    }
    return least + (least < 0 ? " to " : "–") + most;
  }

  private static String choices(Shape.Words<?> words) {
    Map<String, ?> meanings = words.meanings();
    if (meanings.size() > MOST_WORDS || meanings.containsKey("n1")) {
      return "";
    }
    String all = meanings.keySet().stream().collect(joining("`, `", "`", "`"));
    return meanings.keySet().stream()
        .filter(word -> meanings.get(word).equals(words.usual()))
        .map(word -> all + "; default `" + word + "`")
        .findFirst()
        .orElse(all);
  }

  private static String withDefault(String range, @Nullable Object usual) {
    return Stream.of(range, usual == null ? "" : "default " + usual)
        .filter(part -> !part.isEmpty())
        .collect(joining(", "));
  }

  private static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
