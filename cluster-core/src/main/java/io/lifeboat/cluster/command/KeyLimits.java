package io.lifeboat.cluster.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lifeboat.cluster.text.Phrase;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values that a cluster accepts, from commands and from outside clients alike. Any
 * text is a value, also an empty one.
 *
 * @param maxBytes for a key and its value together, in UTF-8
 */
public record KeyLimits(int maxBytes) {
  /** In code points. The checks keep thousands of keys in memory. */
  public static final int MAX_KEY_CHARS = 1_024;

  /** Applies also where the engine has no limit. */
  public static final int MAX_BYTES = 64 * 1_024;

  /** What an entry counts against the quota besides its key and value. */
  public static final int ENTRY_OVERHEAD = 128;

  public KeyLimits {
    maxBytes = Math.min(maxBytes, MAX_BYTES);
  }

  /**
   * Why a request is refused; empty if it is within the limits.
   *
   * @param value null for a read or a delete
   */
  public Optional<Phrase> refusal(String key, @Nullable String value) {
    if (key.isEmpty() || key.codePointCount(0, key.length()) > MAX_KEY_CHARS) {
      return Optional.of(Explanation.KEY_LENGTH.of(MAX_KEY_CHARS));
    }
    if (value != null && bytesOf(key, value) > maxBytes) {
      return Optional.of(tooLarge());
    }
    return hasUnpairedSurrogate(key) || (value != null && hasUnpairedSurrogate(value))
        ? Optional.of(Explanation.NOT_UNICODE.of())
        : Optional.empty();
  }

  public Phrase tooLarge() {
    return Explanation.KEY_AND_VALUE_SIZE.of(maxBytes);
  }

  public static long bytesOf(String key, String value) {
    return (long) key.getBytes(UTF_8).length + value.getBytes(UTF_8).length;
  }

  /** UTF-8 would store a question mark in its place. */
  private static boolean hasUnpairedSurrogate(String text) {
    return text.codePoints().anyMatch(each -> Character.getType(each) == Character.SURROGATE);
  }
}
