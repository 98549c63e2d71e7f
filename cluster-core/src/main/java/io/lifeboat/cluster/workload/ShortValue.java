package io.lifeboat.cluster.workload;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Shortens values for records. Short values stay as they are; long ones get a form that is the same
 * only for equal values. The padding in the built-in client's values becomes a run, so that their
 * number stays readable: {@code 17.{62}}.
 */
public final class ShortValue {
  static final int LONGEST = 40;
  private static final int SHORTEST_RUN = 8;
  private static final int PREFIX = 16;
  private static final int HASH_BYTES = 8;

  private ShortValue() {}

  public static String of(String value) {
    if (value.length() <= LONGEST) {
      return value;
    }
    String folded = runLengthEncode(value);
    return folded.length() <= LONGEST ? folded : prefix(value) + "…" + hash(value);
  }

  /** Run-length encodes repeated characters. Stops when the result is too long. */
  private static String runLengthEncode(String value) {
    StringBuilder folded = new StringBuilder(LONGEST);
    int from = 0;
    while (from < value.length() && folded.length() <= LONGEST) {
      char character = value.charAt(from);
      int to = from + 1;
      while (to < value.length() && value.charAt(to) == character) {
        to++;
      }
      if (to - from >= SHORTEST_RUN) {
        folded.append(character).append('{').append(to - from).append('}');
      } else {
        folded.append(value, from, to);
      }
      from = to;
    }
    return folded.toString();
  }

  /** The start of the value. Never splits a surrogate pair. */
  private static String prefix(String value) {
    return value.substring(
        0, Character.isHighSurrogate(value.charAt(PREFIX - 1)) ? PREFIX - 1 : PREFIX);
  }

  private static String hash(String value) {
    byte[] digest = Hashing.sha256().hashString(value, StandardCharsets.UTF_8).asBytes();
    return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
  }
}
