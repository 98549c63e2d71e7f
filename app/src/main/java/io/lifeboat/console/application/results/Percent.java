package io.lifeboat.console.application.results;

import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.text.ResultMsg;
import java.util.Comparator;

/**
 * A score in a table of best scores.
 *
 * @param countsInFull false if the drill is unfinished, was ended early, or has gaps
 */
public record Percent(int value, boolean countsInFull) {
  /** The greatest is the best: any score that counts in full beats one that does not. */
  public static final Comparator<Percent> RANK =
      Comparator.comparing(Percent::countsInFull).thenComparingInt(Percent::value);

  public String format(Messages messages) {
    String percent = messages.get(ResultMsg.SCORE_PERCENT, value);
    return countsInFull ? percent : "(" + percent + ")";
  }
}
