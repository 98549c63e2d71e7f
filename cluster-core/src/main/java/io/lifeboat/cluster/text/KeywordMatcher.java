package io.lifeboat.cluster.text;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises known words despite differences in case and spacing. */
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

  /** The Levenshtein distance: how many letters must be changed, inserted or removed. */
  private static int editDistance(String a, String b) {
    List<Integer> row = new ArrayList<>();
    for (int j = 0; j <= b.length(); j++) {
      row.add(j);
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row.getFirst();
      row.set(0, i);
      for (int j = 1; j <= b.length(); j++) {
        int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row.get(j);
        row.set(j, Math.min(change, Math.min(row.get(j), row.get(j - 1)) + 1));
      }
    }
    return row.getLast();
  }
}
