package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;

/** Adds to the word for a success what that word alone would hide. */
public final class OutcomeRemark {
  private OutcomeRemark() {}

  public static Text addTo(Text success, Outcome.Ok outcome) {
    Phrase phrase = outcome.explanation();
    if (phrase.is(Explanation.MAY_BE_BEHIND)) {
      return Text.of(FactsMsg.MAY_BE_STALE, success);
    }
    if (phrase.is(Explanation.FROM_WRONG_REPLICA)) {
      return Text.of(FactsMsg.FROM_WRONG_REPLICA, success);
    }
    if (phrase.is(Explanation.RESTORED_UNDOING)) {
      return Text.of(FactsMsg.WITH_UNDONE, success, phrase.arguments().getLast());
    }
    return phrase.is(Explanation.RESTORED_UNCOUNTED)
        ? Text.of(FactsMsg.WITH_UNDONE_NOT_KNOWN, success)
        : success;
  }
}
