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
 * @param isWrong whether that replica is known to be wrong; it answers only if it is asked by name
 */
public record ReadAnswer(
    @Nullable String value, long index, @Nullable NodeId replica, boolean isWrong) {
  /** The explanation for an outcome. */
  public Phrase toPhrase() {
    Phrase held =
        value == null ? Explanation.READ_NOTHING.of() : Explanation.READ_VALUE.of(value, index);
    Explanation origin = isWrong ? Explanation.FROM_WRONG_REPLICA : Explanation.MAY_BE_BEHIND;
    return replica == null ? held : origin.of(held, replica);
  }

  /** The same answer without the verdict on its replica. */
  public ReadAnswer withoutVerdict() {
    return new ReadAnswer(value, index, replica, false);
  }

  /** The answer in an outcome; null when the read was not answered. */
  public static @Nullable ReadAnswer of(Outcome outcome) {
    if (!(outcome instanceof Outcome.Ok)) {
      return null;
    }
    Phrase phrase = outcome.explanation();
    boolean isWrong = phrase.is(Explanation.FROM_WRONG_REPLICA);
    return (isWrong || phrase.is(Explanation.MAY_BE_BEHIND))
            && phrase.arguments().getFirst() instanceof Phrase held
        ? of(held, new NodeId(phrase.arguments().get(1).toString()), isWrong)
        : of(phrase, null, false);
  }

  private static @Nullable ReadAnswer of(Phrase held, @Nullable NodeId replica, boolean isWrong) {
    if (held.is(Explanation.READ_VALUE)) {
      return new ReadAnswer(
          held.arguments().get(0).toString(), (Long) held.arguments().get(1), replica, isWrong);
    }
    return held.is(Explanation.READ_NOTHING) ? new ReadAnswer(null, 0, replica, isWrong) : null;
  }
}
