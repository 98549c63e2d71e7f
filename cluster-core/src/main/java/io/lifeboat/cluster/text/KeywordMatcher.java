package io.lifeboat.cluster.text;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognises known words despite differences in case and spacing.
 *
 * <p>The edit distance is our own. Of those in Commons Text 1.15, only Damerau-Levenshtein counts a
 * swap as one edit, and it finds no two characters outside ASCII equal, so no Chinese name is near.
 */
public final class KeywordMatcher {
  private static final Pattern JOINT = Pattern.compile("[\\s_-]+");
  private static final int SHORTEST = 3;
  private static final int LONGEST = 100;

  private KeywordMatcher() {}

  /**
   * The known word that was typed, whatever its letter case, surrounding spaces, and whether a
   * space, a hyphen or an underscore joins its parts.
   */
  public static Optional<String> find(String typed, Collection<String> known) {
    if (known.contains(typed)) {
      return Optional.of(typed);
    }
    if (typed.length() > LONGEST) {
      return Optional.empty();
    }
    String plain = normalize(typed);
    return known.stream().filter(word -> normalize(word).equals(plain)).findFirst();
  }

  /**
   * Lower case, with hyphens between the parts. Full-width characters of an input method become
   * normal ones.
   */
  public static String normalize(String typed) {
    String narrow = Normalizer.normalize(typed, Normalizer.Form.NFKC);
    return JOINT.matcher(narrow.strip()).replaceAll("-").toLowerCase(Locale.ROOT);
  }

  /** The known word that is similar to this one, for a suggestion. */
  public static Optional<String> nearest(String typed, Collection<String> known) {
    if (typed.length() < SHORTEST || typed.length() > LONGEST) {
      return Optional.empty();
    }
    Optional<String> nearest = Optional.empty();
    int least = Math.max(1, typed.length() / 3) + 1;
    for (String candidate : known) {
      int distance =
          editDistance(typed.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
      if (distance < least) {
        least = distance;
        nearest = Optional.of(candidate);
      }
    }
    return nearest;
  }

  /** How many letters must be changed, inserted, removed, or swapped with their neighbour. */
  private static int editDistance(String a, String b) {
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    Arrays.setAll(edits[0], j -> j);
    for (int i = 1; i <= a.length(); i++) {
      edits[i][0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int change = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        int least = Math.min(change, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        boolean isSwap =
            i > 1
                && j > 1
                && a.charAt(i - 1) == b.charAt(j - 2)
                && a.charAt(i - 2) == b.charAt(j - 1);
        edits[i][j] = isSwap ? Math.min(least, edits[i - 2][j - 2] + 1) : least;
      }
    }
    return edits[a.length()][b.length()];
  }
}
