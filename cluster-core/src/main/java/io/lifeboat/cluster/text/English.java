package io.lifeboat.cluster.text;

import java.util.Collection;
import java.util.List;

/** Counts and lists for the sentences of reports, which are always in English. */
public final class English {
  private English() {}

  /** "1 key", "2 keys". */
  public static String count(long number, String noun) {
    return count(number, noun, noun + "s");
  }

  /** "1 key was", "2 keys were". */
  public static String count(long number, String one, String many) {
    return number + " " + (number == 1 ? one : many);
  }

  /** "n1", "n1 and n2", "n1, n2 and n3". */
  public static String list(Collection<?> items) {
    List<String> words = items.stream().map(String::valueOf).toList();
    return words.size() < 2
        ? String.join("", words)
        : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
  }

  /** "n1 is", "n1 and n2 are". */
  public static String list(Collection<?> items, String one, String many) {
    return list(items) + " " + (items.size() == 1 ? one : many);
  }
}
