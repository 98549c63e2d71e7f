package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.command.ReadAnswer;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.SwitchName;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/** Decides whether the answer to a read by hand may be stale or wrong. */
public final class StaleAnswer {
  private StaleAnswer() {}

  /** A sentence that says why; empty for a linearizable answer. */
  public static Optional<Text> warning(ReadAnswer answer, ConsoleState state) {
    NodeId replica = answer.replica();
    if (replica != null) {
      return Optional.of(
          Text.of(answer.isWrong() ? FactsMsg.ANSWERED_WRONG : FactsMsg.ANSWERED_STALE, replica));
    }
    return NotOffered.offers(state.run().engine(), SwitchName.QUORUM_READS)
            && !state.switchesOn().contains(SwitchName.QUORUM_READS)
        ? Optional.of(Text.of(FactsMsg.ANSWERED_UNCONFIRMED))
        : Optional.empty();
  }
}
