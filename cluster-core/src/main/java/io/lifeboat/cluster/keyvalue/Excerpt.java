package io.lifeboat.cluster.keyvalue;

import java.util.List;
import java.util.Map;

/**
 * A few values of one replica, for display. Taking it verifies and changes nothing.
 *
 * @param index where in the log the replica held these values; with etcd, a revision
 * @param keyCount how many keys it has now, without settings
 * @param values the requested keys that it holds, with {@linkplain #shorten shortened} values
 * @param listed its first keys with each of the requested prefixes
 */
public record Excerpt(
    long index, long keyCount, Map<String, Versioned> values, List<String> listed) {
  public static final int KEYS_PER_PREFIX = 8;
  public static final int MAX_KEY_CHARS = 256;
  private static final int MAX_VALUE_CHARS = 24;

  /** What to take, as of which index. */
  public record Query(long index, List<String> keys, List<String> prefixes) {}

  public static boolean isListed(String key) {
    return key.length() <= MAX_KEY_CHARS && !key.startsWith(KeyValueEntry.SETTINGS_PREFIX);
  }

  public static String shorten(String value) {
    if (value.length() <= MAX_VALUE_CHARS) {
      return value;
    }
    boolean splitsPair = Character.isHighSurrogate(value.charAt(MAX_VALUE_CHARS - 1));
    return value.substring(0, MAX_VALUE_CHARS - (splitsPair ? 1 : 0)) + "…";
  }

  public static Versioned shorten(Versioned entry) {
    return new Versioned(shorten(entry.value()), entry.version(), entry.revision());
  }
}
