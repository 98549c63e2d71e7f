package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.cluster.model.FaultKind;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeLog;
import io.lifeboat.console.application.state.ObservedNode;
import io.lifeboat.console.application.state.narration.Wording;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Comparator;
import java.util.List;

/** Describes what recovering the quorum from one node would lose, by the nodes' last reports. */
public final class SurvivorPreview {

  private SurvivorPreview() {}

  static Text of(NodeId survivor, ConsoleState state) {
    List<ObservedNode> others =
        state.nodes().stream()
            .filter(node -> node.status() != NodeStatus.REMOVED && !node.node().equals(survivor))
            .toList();
    Text what =
        others.isEmpty()
            ? Text.of(CommandMsg.PREVIEW_RECOVER_ALONE, survivor)
            : Text.of(
                CommandMsg.PREVIEW_RECOVER,
                survivor,
                Wording.of(others.stream().map(ObservedNode::node).toList()));
    long valid = validIndex(survivor, state);
    Text effect =
        state.topology().isLinked(NodeId.CLIENT, survivor)
            ? what
            : joinSentences(what, Text.of(CommandMsg.PREVIEW_RECOVER_CUT_OFF, survivor));
    Text loss = joinSentences(effect, describeLoss(survivor, state));
    return others.stream()
        .filter(node -> node.status() != NodeStatus.QUARANTINED)
        .map(ObservedNode::node)
        .max(Comparator.comparingLong(node -> validIndex(node, state)))
        .filter(best -> validIndex(best, state) > valid)
        .map(best -> Text.of(CommandMsg.PREVIEW_RECOVER_FURTHER, best, validIndex(best, state)))
        .map(further -> joinSentences(loss, further))
        .orElse(loss);
  }

  /** How much is lost if only this node's log is kept. */
  public static Text describeLoss(NodeId survivor, ConsoleState state) {
    long valid = validIndex(survivor, state);
    long committed = state.logs().committed().commitIndex();
    if (valid < committed) {
      Text loss = Text.of(CommandMsg.PREVIEW_RECOVER_LOSES, valid, committed, committed - valid);
      List<String> undone = state.logs().committed().restoresAfter(valid);
      return undone.isEmpty()
          ? loss
          : joinSentences(
              loss, Text.of(CommandMsg.PREVIEW_RECOVER_UNDOES, String.join(", ", undone)));
    }
    // A leader may die after it acknowledged a write, and before it reported its commit index.
    Fact.WritesCounted writes = state.client().writes();
    Long acknowledged = writes == null ? null : writes.lastIndex();
    return acknowledged != null && acknowledged > valid
        ? Text.of(CommandMsg.PREVIEW_RECOVER_MAY_LOSE, valid, acknowledged)
        : Text.of(CommandMsg.PREVIEW_RECOVER_COMPLETE, valid, committed);
  }

  /** Up to where the node has the committed log. */
  public static long validIndex(NodeId node, ConsoleState state) {
    NodeLog log = state.logs().log(node);
    boolean wiped =
        state.faults().stream()
            .anyMatch(
                fault -> fault.kind() == FaultKind.WIPED_DISK && fault.targets().contains(node));
    return wiped
        ? 0
        : state.logs().committed().validIndex(log.runs(), log.snapshotIndex(), log.lastIndex());
  }
}
