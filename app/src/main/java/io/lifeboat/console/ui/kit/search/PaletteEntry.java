package io.lifeboat.console.ui.kit.search;

import java.util.List;

/**
 * One entry of the palette.
 *
 * @param line what it does or why it cannot be done now
 * @param keys its key or, for a reference, where it stands; may be empty
 * @param run what it does
 * @param words what else finds it, apart from its name
 * @param isReference whether it is a place in the help, which only its words find
 */
public record PaletteEntry(
    String name,
    String line,
    String keys,
    boolean possible,
    Runnable run,
    List<String> words,
    boolean isReference) {
  public PaletteEntry(String name, String line, String keys, boolean possible, Runnable run) {
    this(name, line, keys, possible, run, List.of(), false);
  }

  /** A command that is always possible and has no key. */
  public static PaletteEntry of(String name, String line, Runnable run) {
    return new PaletteEntry(name, line, "", true, run);
  }

  /** A place in the help. */
  public static PaletteEntry reference(
      String name, String line, String source, List<String> words, Runnable open) {
    return new PaletteEntry(name, line, source, true, open, words, true);
  }

  public PaletteEntry withName(String other) {
    return new PaletteEntry(other, line, keys, possible, run, words, isReference);
  }

  public PaletteEntry withWords(List<String> others) {
    return new PaletteEntry(name, line, keys, possible, run, others, isReference);
  }
}
