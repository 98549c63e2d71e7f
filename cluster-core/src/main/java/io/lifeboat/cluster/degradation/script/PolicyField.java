package io.lifeboat.cluster.degradation.script;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** A field of {@code r} or {@code h}, with the values that it can have. */
record PolicyField(String table, String name, Class<?> type) {
  private static final Set<String> RATIOS = ImmutableSet.of("errorRate", "diskFreeRatio");

  private static final Map<String, PolicyField> BY_NAME =
      Stream.concat(fields("r", RequestClass.class), fields("h", Health.class))
          .collect(ImmutableMap.toImmutableMap(PolicyField::name, field -> field));

  private static Stream<PolicyField> fields(String table, Class<? extends Record> record) {
    return Stream.of(record.getRecordComponents())
        .map(component -> new PolicyField(table, component.getName(), component.getType()));
  }

  static PolicyField named(String name) {
    return Objects.requireNonNull(BY_NAME.get(name), name);
  }

  /** As the manual writes it, such as {@code r.kind}. */
  String path() {
    return table + "." + name;
  }

  boolean isText() {
    return type.isEnum();
  }

  boolean isBoolean() {
    return type == boolean.class;
  }

  boolean isRatio() {
    return RATIOS.contains(name);
  }

  /** The values of a text field; empty for any other. */
  List<String> texts() {
    return isText() ? names(type) : List.of();
  }

  static List<String> names(Class<?> enumType) {
    return Stream.of(enumType.getEnumConstants()).map(each -> ((Enum<?>) each).name()).toList();
  }
}
