package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.command.Availability.ALLOWED;
import static io.lifeboat.console.application.command.Availability.refused;

import io.lifeboat.cluster.command.Explanation;
import io.lifeboat.cluster.command.FailReason;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.model.Quorum;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.NodeView;
import io.lifeboat.console.application.text.DetectionMsg;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.Phrases;
import java.util.Set;

/** Checks for damage, scans, repairs and restores. */
final class RecoveryChecks {
  private static final int MOST_RECORDS = 50;
  private static final int MOST_BITS = 64;

  private RecoveryChecks() {}

  static Availability of(OperatorCommand command, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.InspectRecords c ->
          c.count() < 1 || c.count() > MOST_RECORDS
              ? refused(FailReason.BAD_ARGUMENT, DetectionMsg.CANNOT_RECORD_COUNT)
              : NodeChecks.of(c.node(), state, NodeChecks::requireLog);
      case OperatorCommand.RebuildNode c when state.run().algorithm() == Algorithm.PAXOS ->
          NodeChecks.of(c.node(), state, node -> checkPaxosRebuild(node, state));
      case OperatorCommand.RebuildNode c ->
          NodeChecks.of(c.node(), state, NodeChecks::requireLog)
              .andThen(
                  () -> MemberChecks.checkRemove(new OperatorCommand.RemoveNode(c.node()), state));
      case OperatorCommand.RepairRecords c ->
          NodeChecks.of(c.node(), state, node -> checkRepairable(node, state));
      case OperatorCommand.VerifyBackup c -> requireBackupName(c.name());
      case OperatorCommand.RestoreBackup c ->
          requireBackupName(c.name()).andThen(() -> requireLeader(state));
      case OperatorCommand.CompareReplicas _, OperatorCommand.BackUp _ -> requireLeader(state);
      default -> throw new IllegalArgumentException(command + " is checked elsewhere");
    };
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

  private static Availability requireBackupName(String backup) {
    return backup.isBlank()
        ? refused(FailReason.BAD_ARGUMENT, DetectionMsg.CANNOT_NO_NAME)
        : ALLOWED;
  }

  private static Availability requireLeader(ConsoleState state) {
    return state.service().leader() == null
        ? refused(FailReason.NO_LEADER, FactsMsg.CANNOT_NO_LEADER)
        : ALLOWED;
  }

  private static Availability checkRepairable(NodeView node, ConsoleState state) {
    if (node.status() == NodeStatus.REMOVED) {
      return NodeChecks.requireLog(node);
    }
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

  static Availability checkDamage(DamageFiles command, ConsoleState state) {
    if (command.bits() < 1 || command.bits() > MOST_BITS) {
      return refused(FailReason.BAD_ARGUMENT, DetectionMsg.CANNOT_BITS);
    }
    return NodeChecks.of(command.node(), state, NodeChecks::requireLog)
        .andThen(() -> requireIntactMajority(command.node(), command.evenIfLast(), state));
  }

  /** A fault must not damage the last majority of intact copies, unless the user confirms it. */
  static Availability requireIntactMajority(NodeId node, boolean evenIfLast, ConsoleState state) {
    Topology left = state.topology().withSuspects(Set.of(node));
    return evenIfLast || left.hasIntactMajority()
        ? ALLOWED
        : refused(
            FailReason.UNSAFE,
            DetectionMsg.CANNOT_LAST_SOUND,
            left.intactCopies().size(),
            left.voters().size());
  }
}
