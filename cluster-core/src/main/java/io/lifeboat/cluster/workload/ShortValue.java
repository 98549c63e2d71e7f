package io.lifeboat.cluster.workload;

import io.lifeboat.cluster.text.HashedPrefix;

/**
 * Shortens values for records. Short values stay as they are; long ones get a form that is the same
 * only for equal values. The padding in the built-in client's values becomes a run, so that their
 * number stays readable: {@code 17.{62}}.
 */
final class ShortValue {
  static final int LONGEST = 40;
  private static final int SHORTEST_RUN = 8;
  private static final int PREFIX = 16;

  private ShortValue() {}

  public static String of(String value) {
    if (value.length() <= LONGEST) {
      return value;
    }
    String folded = runLengthEncode(value);
    return folded.length() <= LONGEST ? folded : HashedPrefix.of(value, PREFIX);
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
}
