package io.lifeboat.cluster.format;

import io.lifeboat.cluster.text.FileError;
import io.lifeboat.cluster.text.KeywordMatcher;
import io.lifeboat.cluster.text.Phrase;
import java.util.Collection;
import java.util.List;

/** Words for a mistake where one of several words was expected. */
public final class Alternatives {
  private Alternatives() {}

  /** Lists the words, each in quotes. */
  public static Phrase anyOf(Collection<String> words) {
    List<String> quoted = words.stream().map(word -> "\"" + word + "\"").toList();
    String others = String.join(", ", quoted.subList(0, quoted.size() - 1));
    return others.isEmpty()
        ? Phrase.verbatim(quoted.getLast())
        : FileError.ONE_OF.of(others, quoted.getLast());
  }

  /** Adds the known word that is most like the typed one, if there is any. */
  public static Phrase withSuggestion(Phrase error, String typed, Collection<String> known) {
    return KeywordMatcher.nearest(typed, known)
        .map(nearest -> FileError.DID_YOU_MEAN.of(error, nearest))
        .orElse(error);
  }
}
