package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.LeaseTimes;
import io.lifeboat.cluster.model.LinkEffect;
import io.lifeboat.cluster.model.NodeId;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values of a command, by the names of its record's components. They let a step or a form build
 * a command of any {@link CommandType}.
 */
public record Arguments(Map<String, Object> values) {
  public static final String NODE = "node";
  public static final String SITE = "site";
  public static final String WORKER = "worker";
  public static final String DURATION = "durationMs";
  public static final String EVEN_IF_LAST = "evenIfLast";
  public static final Arguments NONE = new Arguments(Map.of());

  /** Cached, because the window checks every button's command at each refresh. */
  private static final ClassValue<List<RecordComponent>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          return type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
        }
      };

  public Arguments {
    values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
  }

  /** The values of this command in the order of its components, without those that are null. */
  public static Arguments of(Command command) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (RecordComponent component : COMPONENTS.get(command.getClass())) {
      try {
        Object value = component.getAccessor().invoke(command);
        if (value != null) {
          values.put(nameOf(component), value);
        }
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("Cannot read " + component, e);
      }
    }
    return new Arguments(values);
  }

  /** The three times, for a text. */
  static Arguments of(LeaseTimes times) {
    return NONE.with("lease", Duration.ofMillis(times.leaseMs()))
        .with("deadline", Duration.ofMillis(times.renewDeadlineMs()))
        .with("retry", Duration.ofMillis(times.retryMs()));
  }

  /** Adds or replaces a value; null changes nothing. */
  public Arguments with(String name, @Nullable Object value) {
    return value == null ? this : with(new Arguments(Map.of(name, value)));
  }

  public Arguments with(Arguments others) {
    Map<String, Object> all = new LinkedHashMap<>(values);
    all.putAll(others.values);
    return new Arguments(all);
  }

  public NodeId node() {
    if (values.get(NODE) instanceof NodeId node) {
      return node;
    }
    throw new IllegalStateException("No node among " + values.keySet());
  }

  /** The name of the site of a command that is aimed at one. */
  public String site() {
    return String.valueOf(values.get(SITE));
  }

  public boolean isTrue(String name) {
    return values.get(name) instanceof Boolean flag && flag;
  }

  static boolean hasComponent(Class<?> type, String name) {
    return COMPONENTS.get(type).stream().anyMatch(component -> component.getName().equals(name));
  }

  /** A missing value becomes 0, false or null. Values without a component are ignored. */
  <T> T toRecord(Class<T> type) {
    List<RecordComponent> components = COMPONENTS.get(type);
    try {
      return type.getConstructor(
              components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(components.stream().map(this::valueOf).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(values + " make no " + type.getSimpleName(), e);
    }
  }

  private @Nullable Object valueOf(RecordComponent component) {
    Class<?> type = component.getType();
    Object value = values.get(nameOf(component));
    Number number = value instanceof Number given ? given : 0;
    if (type == int.class) {
      return number.intValue();
    } else if (type == long.class) {
      return number.longValue();
    } else if (type == double.class) {
      return number.doubleValue();
    } else if (type == boolean.class) {
      return isTrue(component.getName());
    }
    return value == null && type == LinkEffect.class ? toEffect() : value;
  }

  /** Steps and forms list the parts of an effect next to the command's own values. */
  private LinkEffect toEffect() {
    LinkEffect effect = toRecord(LinkEffect.class);
    return effect.reorderPercent() > 0 ? effect : effect.withReordering(0, 0);
  }

  /** A bridge is the only command whose record has another name for its node. */
  private static String nameOf(RecordComponent component) {
    return component.getName().equals("bridge") ? NODE : component.getName();
  }
}
