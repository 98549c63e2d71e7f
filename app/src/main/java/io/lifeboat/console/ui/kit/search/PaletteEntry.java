package io.lifeboat.console.ui.kit.search;

import io.lifeboat.console.ui.kit.search.FuzzyMatcher.Match;
import java.util.Comparator;
import java.util.List;

/**
 * One command in the palette.
 *
 * @param line what it does or why it cannot be done now
 * @param keys its key, or empty
 * @param run what it does
 * @param unnamed what Enter does before the user has typed or chosen anything
 */
public record PaletteEntry(
    String name, String line, String keys, boolean possible, Runnable run, Runnable unnamed) {

  public PaletteEntry(String name, String line, String keys, boolean possible, Runnable run) {
    this(name, line, keys, possible, run, run);
  }

  /** A command that is always possible and has no key. */
  public static PaletteEntry of(String name, String line, Runnable run) {
    return new PaletteEntry(name, line, "", true, run);
  }

  public PaletteEntry withName(String other) {
    return new PaletteEntry(other, line, keys, possible, run, unnamed);
  }

  /**
   * The entries that match the query, or all for an empty query. An exact name comes first even if
   * disabled, so that Enter never runs a different command. Enabled entries follow, best match
   * first. Scattered letters count only if no name has the words.
   */
  public static List<PaletteEntry> matching(String typed, List<PaletteEntry> all) {
    if (typed.isBlank()) {
      return all;
    }
    record Hit(PaletteEntry entry, Match match) {}
    List<Hit> hits = all.stream().map(e -> new Hit(e, FuzzyMatcher.match(typed, e.name))).toList();
    boolean byWords = hits.stream().anyMatch(hit -> hit.match.isByWords());
    return hits.stream()
        .filter(hit -> byWords ? hit.match.isByWords() : hit.match == Match.LETTERS)
        .sorted(
            Comparator.comparing((Hit hit) -> hit.match != Match.EXACT)
                .thenComparing(hit -> !hit.entry.possible)
                .thenComparing(Hit::match)
                .thenComparingInt(
                    hit -> byWords ? 0 : -FuzzyMatcher.scoreLetters(typed, hit.entry.name))
                .thenComparingInt(hit -> hit.entry.name.length()))
        .map(Hit::entry)
        .toList();
  }
}
