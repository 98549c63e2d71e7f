package io.lifeboat.console.application.text;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The message of each constant of an enum, found by its name, so that a new constant needs texts
 * but no code. Keep it in a static field: that is where {@code MessageKeysTest} finds it, and
 * checks that no constant lacks its texts.
 *
 * @param <E> the enum whose constants have messages
 */
public final class KeysByName<E extends Enum<E>> {
  private final Map<E, MessageKey> keys;

  private KeysByName(Map<E, MessageKey> keys) {
    this.keys = keys;
  }

  /**
   * Finds the keys of all constants.
   *
   * @param pattern a key with {@code *} in place of the constant: {@code role-*} gives {@code
   *     role-leader} for {@code LEADER}
   * @throws IllegalArgumentException if the bundle lacks one of the keys
   */
  public static <E extends Enum<E>, K extends Enum<K> & MessageKey> KeysByName<E> of(
      Class<E> type, Class<K> bundle, String pattern) {
    String name = pattern.toUpperCase(Locale.ROOT).replace('-', '_');
    Map<E, MessageKey> keys = new EnumMap<>(type);
    for (E constant : type.getEnumConstants()) {
      keys.put(constant, Enum.valueOf(bundle, name.replace("*", constant.name())));
    }
    return new KeysByName<>(keys);
  }

  public MessageKey key(E constant) {
    return Objects.requireNonNull(keys.get(constant));
  }

  public Text text(E constant, Object... arguments) {
    return Text.of(key(constant), arguments);
  }

  Collection<MessageKey> all() {
    return List.copyOf(keys.values());
  }
}
