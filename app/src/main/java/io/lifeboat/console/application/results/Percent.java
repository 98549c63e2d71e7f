package io.lifeboat.console.application.results;

import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import java.util.Comparator;

/**
 * A score in a table of best scores.
 *
 * @param countsInFull false if the drill is unfinished, was ended early, or has gaps
 */
public record Percent(int value, boolean countsInFull, boolean isPassed) {
  /** The greatest is the best: a pass beats any other score that counts in full. */
  public static final Comparator<Percent> RANK =
      Comparator.comparing(Percent::countsInFull)
          .thenComparing(Percent::isPassed)
          .thenComparingInt(Percent::value);

  public String format(Messages messages) {
    if (!countsInFull) {
      return "(" + messages.get(ResultMsg.SCORE_PERCENT, value) + ")";
    }
    return messages.get(isPassed ? ResultMsg.SCORE_PERCENT : ResultMsg.PERCENT_NOT_PASSED, value);
  }
}
