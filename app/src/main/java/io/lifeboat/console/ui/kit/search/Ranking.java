package io.lifeboat.console.ui.kit.search;

import io.lifeboat.console.ui.kit.search.FuzzyMatcher.Match;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses and orders the entries for a query. */
public final class Ranking {
  private record Hit(PaletteEntry entry, Match match) {}

  private Ranking() {}

  /**
   * The entries that match the query, or all but the references for an empty one.
   *
   * <p>A command whose name the query is or starts comes first, so that Enter runs what was typed.
   * A subject's own word leads to its explanations next, before commands that merely contain it.
   * Scattered letters count only if nothing has the words.
   */
  public static List<PaletteEntry> of(String typed, List<PaletteEntry> all) {
    List<PaletteEntry> commands = all.stream().filter(entry -> !entry.isReference()).toList();
    if (typed.isBlank()) {
      return commands;
    }
    List<Hit> named = byName(typed, commands);
    List<PaletteEntry> subjects =
        byWord(all, word -> FuzzyMatcher.match(typed, word) == Match.EXACT);
    // A single term must not displace the command, as "Read-only" would "Force read-only".
    boolean isSingleTerm = subjects.size() == 1 && subjects.getFirst().isReference();
    long leading =
        Math.max(named.stream().takeWhile(Ranking::isTyped).count(), isSingleTerm ? 1 : 0);
    List<PaletteEntry> found =
        Stream.of(
                named.stream().limit(leading).map(Hit::entry),
                withNamesakeFirst(typed, subjects).stream(),
                named.stream().skip(leading).map(Hit::entry),
                byWord(all, word -> FuzzyMatcher.match(typed, word).isByWords()).stream())
            .flatMap(entries -> entries)
            .distinct()
            .toList();
    if (found.isEmpty()) {
      found =
          Stream.concat(
                  commands.stream().filter(entry -> FuzzyMatcher.spellsOut(typed, entry.name())),
                  byWord(all, word -> FuzzyMatcher.mentions(typed, word)).stream())
              .distinct()
              .toList();
    }
    return found.isEmpty() ? byLetters(typed, commands) : found;
  }

  private static boolean isTyped(Hit hit) {
    return hit.match == Match.EXACT || (hit.match == Match.START && hit.entry.possible());
  }

  /** Moves the reference that has the typed name ahead of the other references. */
  private static List<PaletteEntry> withNamesakeFirst(String typed, List<PaletteEntry> entries) {
    return Stream.concat(
            entries.stream().takeWhile(entry -> !entry.isReference()),
            entries.stream()
                .dropWhile(entry -> !entry.isReference())
                .sorted(
                    Comparator.comparing(
                        entry -> FuzzyMatcher.match(typed, entry.name()) != Match.EXACT)))
        .toList();
  }

  /** An exact name comes first even if disabled, so that Enter never runs a different command. */
  private static List<Hit> byName(String typed, List<PaletteEntry> commands) {
    return commands.stream()
        .map(entry -> new Hit(entry, FuzzyMatcher.match(typed, entry.name())))
        .filter(hit -> hit.match.isByWords())
        .sorted(
            Comparator.comparing((Hit hit) -> hit.match != Match.EXACT)
                .thenComparing(hit -> !hit.entry.possible())
                .thenComparing(Hit::match)
                .thenComparingInt(hit -> hit.entry.name().length()))
        .toList();
  }

  private static List<PaletteEntry> byWord(List<PaletteEntry> all, Predicate<String> matches) {
    return all.stream()
        .filter(entry -> entry.words().stream().anyMatch(matches))
        .sorted(Comparator.comparing(entry -> !entry.possible()))
        .toList();
  }

  private static List<PaletteEntry> byLetters(String typed, List<PaletteEntry> commands) {
    return commands.stream()
        .filter(entry -> FuzzyMatcher.match(typed, entry.name()) == Match.LETTERS)
        .sorted(
            Comparator.comparing((PaletteEntry entry) -> !entry.possible())
                .thenComparingInt(entry -> -FuzzyMatcher.scoreLetters(typed, entry.name()))
                .thenComparingInt(entry -> entry.name().length()))
        .toList();
  }
}
