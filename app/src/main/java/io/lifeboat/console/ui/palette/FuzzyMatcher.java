package io.lifeboat.console.ui.palette;

import java.util.Locale;

/** Scores a name against a query whose letters must all occur in order. */
final class FuzzyMatcher {
  static final int NO_MATCH = -1;

  /** Higher than any score from single letters. */
  private static final int PHRASE = 100_000_000;

  private FuzzyMatcher() {}

  /** Whether the name itself was typed, in any case and spacing. */
  static boolean isExact(String typed, String name) {
    return normalize(typed).equals(normalize(name));
  }

  private static String normalize(String text) {
    return text.strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
  }

  /**
   * Returns a score that is higher for better matches, or {@link #NO_MATCH} when a letter is
   * missing. Names that start with the query come first, then names that contain it at the start of
   * a word.
   */
  static int score(String typed, String name) {
    int letters = scoreSubsequence(typed, name);
    if (letters == NO_MATCH) {
      return NO_MATCH;
    }
    String wanted = normalize(typed);
    String text = normalize(name);
    if (text.startsWith(wanted)) {
      return letters + 2 * PHRASE;
    }
    // The shorter name wins. Single letters would count the h of "Show" against "Show Hosts".
    return matchesAtWordStart(text, wanted) ? PHRASE - text.length() : letters;
  }

  /** Whether the query occurs in the text at the start of a word. */
  private static boolean matchesAtWordStart(String text, String wanted) {
    for (int at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) {
      if (at == 0 || !Character.isLetterOrDigit(text.charAt(at - 1))) {
        return true;
      }
    }
    return false;
  }

  private static int scoreSubsequence(String typed, String name) {
    String wanted = typed.toLowerCase(Locale.ROOT).replace(" ", "");
    String text = name.toLowerCase(Locale.ROOT);
    int score = 0;
    int at = 0;
    int run = 0;
    for (int i = 0; i < wanted.length(); i++) {
      int found = text.indexOf(wanted.charAt(i), at);
      if (found < 0) {
        return NO_MATCH;
      }
      run = found == at && i > 0 ? run + 1 : 0;
      boolean wordStart = found == 0 || text.charAt(found - 1) == ' ';
      score += 1 + run * 3 + (wordStart ? 5 : 0);
      at = found + 1;
    }
    return score * 100 - Math.min(99, text.length());
  }
}
