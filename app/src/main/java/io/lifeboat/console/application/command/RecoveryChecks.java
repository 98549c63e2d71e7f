package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.Set;

/** Checks for damage, scans, repairs and restores. */
final class RecoveryChecks {
  private RecoveryChecks() {}

  static Availability checkRebuild(NodeView node, ConsoleState state) {
    return state.run().algorithm() == Algorithm.PAXOS
        ? checkPaxosRebuild(node, state)
        : MemberChecks.checkRemove(new OperatorCommand.RemoveNode(node.node()), state);
  }

  /** A running voter keeps its promises. Any other node is wiped and must ask the others. */
  private static Availability checkPaxosRebuild(NodeView node, ConsoleState state) {
    if (node.status() == NodeStatus.STARTING || node.status() == NodeStatus.FROZEN) {
      return refused(
          FailReason.WRONG_STATE, new Phrases.Key(Explanation.PAXOS_NOT_READY), node.node());
    }
    Topology now = state.topology();
    if (node.status() == NodeStatus.RUNNING && !now.learners().contains(node.node())) {
      return MemberChecks.requireOtherCopy(node.node(), state);
    }
    int needed = Quorum.blockingSize(now.voters().size());
    int voters = now.running().size();
    return voters >= needed
        ? MemberChecks.requireOtherCopy(node.node(), state)
        : refused(
            FailReason.UNSAFE, new Phrases.Key(Explanation.PAXOS_TOO_FEW_VOTERS), needed, voters);
  }

  static Availability requireBackupName(String backup) {
    return backup.isBlank()
        ? refused(FailReason.BAD_ARGUMENT, DetectionMsg.CANNOT_NO_NAME)
        : ALLOWED;
  }

  static Availability checkRepairable(NodeView node, ConsoleState state) {
    if (node.status().isUp() || node.status() == NodeStatus.FROZEN) {
      return refused(FailReason.WRONG_STATE, DetectionMsg.CANNOT_REPAIR_RUNNING, node.node());
    }
    if (state.detection().filesOf(node.node()).isDiskEmpty()) {
      return refused(FailReason.WRONG_STATE, DetectionMsg.CANNOT_REPAIR_EMPTY, node.node());
    }
    return state.detection().isDamaged(node.node())
        ? ALLOWED
        : refused(FailReason.NOTHING_TO_DO, DetectionMsg.CANNOT_NOTHING_DAMAGED, node.node());
  }

  /** A fault must not damage the last majority of intact copies. */
  static Availability requireIntactMajority(NodeId node, ConsoleState state) {
    Topology left = state.topology().withSuspects(Set.of(node));
    return left.hasIntactMajority()
        ? ALLOWED
        : refused(
            FailReason.UNSAFE,
            DetectionMsg.CANNOT_LAST_SOUND,
            left.intactCopies().size(),
            left.voters().size());
  }
}
