package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.text.EvidenceMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** The three checks that tell a dead node from a hung or an isolated one. */
public record NodeHealth(Answer runs, Answer reports, Answer isHeard) {
  /** The result of a check. */
  public enum Answer {
    YES,
    NO,
    NOT_KNOWN,
    /** The leader does not listen to itself. */
    IS_LEADER;

    private static final KeysByName<Answer> LABELS =
        KeysByName.of(Answer.class, EvidenceMsg.class, "check-*");

    public Text label() {
      return LABELS.text(this);
    }

    private static Answer of(boolean holds) {
      return holds ? YES : NO;
    }
  }

  /** One check with its result. */
  public record Check(String id, Text name, Answer answer) {}

  public List<Check> checks() {
    return List.of(
        new Check("runs", Text.of(EvidenceMsg.CHECK_RUNS), runs),
        new Check("reports", Text.of(EvidenceMsg.CHECK_REPORTS), reports),
        new Check("heard", Text.of(EvidenceMsg.CHECK_HEARD), isHeard));
  }

  public static NodeHealth of(ConsoleState state, ObservedNode node) {
    if (node.status() == NodeStatus.STARTING) {
      Answer runs = node.canParticipate() ? Answer.YES : Answer.NOT_KNOWN;
      return new NodeHealth(runs, Answer.NOT_KNOWN, Answer.NOT_KNOWN);
    }
    if (node.status() != NodeStatus.RUNNING && node.status() != NodeStatus.FROZEN) {
      return new NodeHealth(Answer.NO, Answer.NO, Answer.NO);
    }
    boolean reports = node.status() == NodeStatus.RUNNING && !node.contact().silent();
    return new NodeHealth(Answer.YES, Answer.of(reports), isHeardByLeader(state, node));
  }

  private static Answer isHeardByLeader(ConsoleState state, ObservedNode node) {
    NodeId leader = state.service().leader();
    if (node.node().equals(leader)) {
      return Answer.IS_LEADER;
    }
    return state.detection().suspicions().stream()
        .filter(link -> link.by().equals(leader) && link.of().equals(node.node()))
        .map(link -> Answer.of(link.silentMs() < state.run().electionTimeoutMs()))
        .findFirst()
        .orElse(leader != null && node.unreachable() ? Answer.NO : Answer.NOT_KNOWN);
  }
}
