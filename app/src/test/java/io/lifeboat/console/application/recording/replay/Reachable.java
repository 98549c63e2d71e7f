package io.lifeboat.console.application.recording.replay;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Measures memory by counting, so that the result does not depend on the garbage collector. */
final class Reachable {
  private Reachable() {}

  /** The number of objects that this one keeps alive, plus the elements of primitive arrays. */
  static long count(Object root) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Map<Class<?>, List<Field>> fields = new HashMap<>();
    Deque<Object> open = new ArrayDeque<>(List.of(root));
    long count = 0;
    while (!open.isEmpty()) {
      Object one = open.pop();
      if (seen.add(one)) {
        Class<?> element = one.getClass().componentType();
        count += 1 + (element != null && element.isPrimitive() ? Array.getLength(one) : 0);
        parts(one, fields).stream().filter(Objects::nonNull).forEach(open::push);
      }
    }
    return count;
  }

  private static Collection<?> parts(Object one, Map<Class<?>, List<Field>> fields) {
    if (one instanceof Object[] array) {
      return Arrays.asList(array);
    }
    if (isOwn(one.getClass())) {
      List<Object> values = new ArrayList<>();
      for (Field field : fields.computeIfAbsent(one.getClass(), Reachable::fields)) {
        try {
          values.add(field.get(one));
        } catch (IllegalAccessException e) {
          throw new IllegalStateException(e);
        }
      }
      return values;
    }
    return switch (one) {
      case Collection<?> all -> all;
      case Map<?, ?> map -> List.of(new ArrayList<>(map.keySet()), new ArrayList<>(map.values()));
      case Optional<?> value -> value.stream().toList();
      default -> List.of();
    };
  }

  private static List<Field> fields(Class<?> type) {
    List<Field> found = new ArrayList<>();
    for (Class<?> each = type; each != null && isOwn(each); each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
          field.setAccessible(true);
          found.add(field);
        }
      }
    }
    return found;
  }

  private static boolean isOwn(Class<?> type) {
    return !type.isArray() && type.getName().startsWith("io.lifeboat.");
  }
}
