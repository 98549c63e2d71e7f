package io.lifeboat.console.ui.palette;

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

  public PaletteEntry withName(String other) {
    return new PaletteEntry(other, line, keys, possible, run, unnamed);
  }

  /**
   * The entries that match the query, or all for an empty query. An exact name comes first even if
   * disabled, so that Enter never runs a different command. Enabled entries follow, best match
   * first.
   */
  public static List<PaletteEntry> matching(String typed, List<PaletteEntry> all) {
    if (typed.isBlank()) {
      return all;
    }
    return all.stream()
        .filter(e -> FuzzyMatcher.score(typed, e.name()) != FuzzyMatcher.NO_MATCH)
        .sorted(
            Comparator.comparing((PaletteEntry e) -> !FuzzyMatcher.isExact(typed, e.name()))
                .thenComparing(e -> !e.possible())
                .thenComparingInt(e -> -FuzzyMatcher.score(typed, e.name())))
        .toList();
  }
}
