package io.lifeboat.cluster.command;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.text.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * The result of a read, as stored in the outcome of its command.
 *
 * @param value null when the key has no value
 * @param index the log index of the write that set the value, or 0
 * @param replica the node that answered from its own, possibly stale state; null for a linearizable
 *     read
 */
public record ReadAnswer(@Nullable String value, long index, @Nullable NodeId replica) {
  /** The explanation for an outcome. */
  public Phrase toPhrase() {
    Phrase held =
        value == null ? Explanation.READ_NOTHING.of() : Explanation.READ_VALUE.of(value, index);
    return replica == null ? held : Explanation.MAY_BE_BEHIND.of(held, replica);
  }

  /** The English text of {@link #toPhrase}. */
  public String words() {
    return toPhrase().toString();
  }

  /** The answer in an outcome; null when the read was not answered. */
  public static @Nullable ReadAnswer of(Outcome outcome) {
    if (!(outcome instanceof Outcome.Ok)) {
      return null;
    }
    Phrase phrase = outcome.explanation();
    return phrase.is(Explanation.MAY_BE_BEHIND)
            && phrase.arguments().getFirst() instanceof Phrase held
        ? of(held, new NodeId(phrase.arguments().get(1).toString()))
        : of(phrase, null);
  }

  private static @Nullable ReadAnswer of(Phrase held, @Nullable NodeId replica) {
    if (held.is(Explanation.READ_VALUE)) {
      return new ReadAnswer(
          held.arguments().get(0).toString(), (Long) held.arguments().get(1), replica);
    }
    return held.is(Explanation.READ_NOTHING) ? new ReadAnswer(null, 0, replica) : null;
  }
}
