package io.lifeboat.cluster.storage.keyvalue;

import io.lifeboat.cluster.model.KeySample;
import java.util.List;
import java.util.Map;

/**
 * A few values of one replica, for display. Taking it verifies and changes nothing.
 *
 * @param index where in the log the replica held these values; or the revision
 * @param keyCount how many keys it has now, without settings
 * @param values the requested keys that it holds, with {@linkplain #shorten shortened} values
 * @param listed its first keys with each of the requested prefixes
 */
public record Excerpt(
    long index, long keyCount, Map<String, Versioned> values, List<String> listed) {
  public static final int KEYS_PER_PREFIX = 8;
  public static final int MAX_KEY_CHARS = 256;

  /**
   * What to take, as of which index.
   *
   * @param after only later keys are listed
   */
  public record Query(long index, List<String> keys, List<String> prefixes, String after) {
    /** The lowest key that may be listed for this prefix. */
    public String start(String prefix) {
      return after.isEmpty() || after.compareTo(prefix) < 0 ? prefix : after + '\0';
    }
  }

  public static boolean isListed(String key) {
    return key.length() <= MAX_KEY_CHARS && !key.startsWith(KeyValueEntry.SETTINGS_PREFIX);
  }

  public static Versioned shorten(Versioned entry) {
    return new Versioned(KeySample.shorten(entry.value()), entry.version(), entry.revision());
  }
}
