package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.Role;
import io.lifeboat.console.application.state.ClusterEvent;
import io.lifeboat.console.application.text.PaxosMsg;
import io.lifeboat.console.application.text.Text;

/** Describes what happens only with Paxos. */
public final class PaxosEvents {
  private PaxosEvents() {}

  /** How a new leader completes the log. */
  public static Text title(Fact.SlotsTakenOver f) {
    return Text.of(PaxosMsg.TAKEN_OVER, f.node(), f.ballot(), f.behind(), f.adopted(), f.filled());
  }

  static EventText takenOver(NarrationContext context, Fact.SlotsTakenOver f) {
    return EventText.election(
            ClusterEvent.Severity.NORMAL, title(f), Text.of(PaxosMsg.TAKEN_OVER_WHY), f.node())
        .withCauses(context.causeFinder().withElection(f.ballot()));
  }

  static EventText overtaken(NarrationContext context, Fact.BallotOvertaken f) {
    boolean duel =
        context.before().node(f.node()).filter(node -> node.role() == Role.CANDIDATE).isPresent();
    return EventText.election(
        ClusterEvent.Severity.NOTICE,
        Text.of(
            duel ? PaxosMsg.DUEL : PaxosMsg.OVERTAKEN,
            f.node(),
            f.ballot(),
            f.rival(),
            f.rivalBallot()),
        Text.of(PaxosMsg.OVERTAKEN_WHY),
        f.node(),
        f.rival());
  }
}
