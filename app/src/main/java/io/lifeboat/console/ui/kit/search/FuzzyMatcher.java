package io.lifeboat.console.ui.kit.search;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Compares a query with a name, in any case and spacing. */
public final class FuzzyMatcher {
  /** How a name matches, the best first. */
  enum Match {
    EXACT,
    /** The name starts with the query. */
    START,
    /** The query starts at a later word. */
    PHRASE,
    /** Each word of the query starts a word of the name. */
    WORDS,
    /** The letters of the query occur in order. */
    LETTERS,
    NONE;

    boolean isByWords() {
      return compareTo(WORDS) <= 0;
    }
  }

  /** A query that jumps into the middle of more words than this abbreviates no name. */
  private static final int MAX_JUMPS = 2;

  private FuzzyMatcher() {}

  /**
   * Whether each typed word starts a word of the name, in any order. Chinese has no spaces, so each
   * of its characters is a word.
   */
  public static boolean hasWords(String typed, String name) {
    String words = plain(typed).replaceAll("\\p{IsIdeographic}", " $0 ");
    return match(words, plain(name)).isByWords();
  }

  /** An input method types wide letters and spaces, and a keyboard the straight apostrophe. */
  private static String plain(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKC).replace('’', '\'');
  }

  static Match match(String typed, String name) {
    String wanted = normalize(typed);
    String text = normalize(name);
    if (text.equals(wanted)) {
      return Match.EXACT;
    }
    if (text.startsWith(wanted)) {
      return Match.START;
    }
    if (startsWord(wanted, text)) {
      return Match.PHRASE;
    }
    if (Stream.of(wanted.split(" ")).allMatch(word -> startsWord(word, text))) {
      return Match.WORDS;
    }
    return scoreLetters(typed, name) < 0 ? Match.NONE : Match.LETTERS;
  }

  /** Whether a longer query, such as a question, has this word in it. */
  static boolean mentions(String typed, String word) {
    return startsWord(normalize(word), normalize(typed));
  }

  /** Whether a sentence has all words of a name of several words, apart from "a". */
  static boolean spellsOut(String typed, String name) {
    List<String> words =
        Stream.of(normalize(name).split(" ")).filter(word -> word.length() > 1).toList();
    return words.size() > 1 && words.stream().allMatch(word -> mentions(typed, word));
  }

  /** Users do not type the ellipsis of "Custom…". */
  private static String normalize(String text) {
    return text.replace("…", "").strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
  }

  /** Chinese has no spaces, so a word may start at any character. */
  private static boolean startsWord(String wanted, String text) {
    for (int at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + 1)) {
      if (at == 0
          || !Character.isLetterOrDigit(text.charAt(at - 1))
          || Character.isIdeographic(text.charAt(at - 1))
          || Character.isIdeographic(text.charAt(at))) {
        return true;
      }
    }
    return false;
  }

  /** Higher for runs of letters and for initials; negative when a letter is missing or astray. */
  static int scoreLetters(String typed, String name) {
    String wanted = normalize(typed).replace(" ", "");
    String text = normalize(name);
    int score = 0;
    int at = 0;
    int run = 0;
    int jumps = 0;
    for (int i = 0; i < wanted.length(); i++) {
      int found = text.indexOf(wanted.charAt(i), at);
      if (found < 0) {
        return -1;
      }
      run = found == at && i > 0 ? run + 1 : 0;
      boolean wordStart = found == 0 || text.charAt(found - 1) == ' ';
      jumps += run == 0 && !wordStart && !Character.isIdeographic(text.charAt(found)) ? 1 : 0;
      score += 1 + run * 3 + (wordStart ? 5 : 0);
      at = found + 1;
    }
    return jumps > MAX_JUMPS ? -1 : score;
  }
}
