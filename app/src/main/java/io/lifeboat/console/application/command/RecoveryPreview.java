package io.lifeboat.console.application.command;

import static io.lifeboat.console.application.state.narration.Wording.joinSentences;

import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.NemesisCommand.DamageFiles;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeStatus;
import io.lifeboat.cluster.quorum.Topology;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.Set;

/** Describes what commands for damage, detection and repair would do. */
final class RecoveryPreview {
  private RecoveryPreview() {}

  static Text of(OperatorCommand command, ConsoleState state) {
    return switch (command) {
      case OperatorCommand.ScrubNode c -> Text.of(CommandMsg.PREVIEW_SCRUB, c.node());
      case OperatorCommand.CompareReplicas _ -> Text.of(CommandMsg.PREVIEW_COMPARE);
      case OperatorCommand.InspectRecords c ->
          Text.of(CommandMsg.PREVIEW_INSPECT_RECORDS, c.node());
      case OperatorCommand.RebuildNode c -> Text.of(CommandMsg.PREVIEW_REBUILD, c.node());
      case OperatorCommand.RepairRecords c -> Text.of(CommandMsg.PREVIEW_REPAIR_RECORDS, c.node());
      case OperatorCommand.BackUp _ -> Text.of(CommandMsg.PREVIEW_BACK_UP);
      case OperatorCommand.VerifyBackup c -> Text.of(CommandMsg.PREVIEW_VERIFY_BACKUP, c.name());
      case OperatorCommand.RestoreBackup c when c.name().equals(OperatorCommand.LATEST_BACKUP) ->
          Text.of(CommandMsg.PREVIEW_RESTORE_LATEST);
      case OperatorCommand.RestoreBackup c ->
          Text.of(
              c.replacesData() ? CommandMsg.PREVIEW_RESTORE_OVER : CommandMsg.PREVIEW_RESTORE,
              c.name());
      default -> throw new IllegalArgumentException(command + " is previewed elsewhere");
    };
  }

  static Text describeDamage(DamageFiles command, ConsoleState state) {
    NodeId node = command.node();
    Text what =
        switch (command.damage()) {
          case FLIP_BITS ->
              Text.of(
                  CommandMsg.PREVIEW_FLIP_BITS,
                  node,
                  command.bits(),
                  command.index() == 0
                      ? Text.of(CommandMsg.PREVIEW_RANDOM_RECORD)
                      : Text.of(CommandMsg.PREVIEW_RECORD, command.index()));
          case TRUNCATE_TAIL -> Text.of(CommandMsg.PREVIEW_TRUNCATE_TAIL, node);
          case ZERO_PAGE -> Text.of(CommandMsg.PREVIEW_ZERO_PAGE, node);
          case MISDIRECT_RECORD -> Text.of(CommandMsg.PREVIEW_MISDIRECT, node);
          case CORRUPT_SNAPSHOT -> Text.of(CommandMsg.PREVIEW_CORRUPT_SNAPSHOT, node);
          case CORRUPT_HEADER -> Text.of(CommandMsg.PREVIEW_CORRUPT_HEADER, node);
          case CORRUPT_VOTE -> Text.of(CommandMsg.PREVIEW_CORRUPT_VOTE, node);
        };
    boolean runs = state.node(node).filter(v -> v.status() == NodeStatus.RUNNING).isPresent();
    Text left = describeIntactCopies(node, state);
    return runs
        ? joinSentences(what, Text.of(CommandMsg.PREVIEW_ENGINE_BLIND), left)
        : joinSentences(what, left);
  }

  static Text describeWipe(NodeId node, ConsoleState state) {
    return joinSentences(
        Text.of(CommandMsg.PREVIEW_WIPE_DISK, node), describeIntactCopies(node, state));
  }

  static Text describeStateChange(NemesisCommand.ChangeState command, ConsoleState state) {
    NodeId node = command.node();
    String initial = command.initial();
    return joinSentences(
        initial == null
            ? Text.of(CommandMsg.PREVIEW_CHANGE_STATE, node)
            : Text.of(CommandMsg.PREVIEW_CHANGE_KEY, node, command.key(), initial),
        describeIntactCopies(node, state));
  }

  static Text describeWrongApply(NodeId node, ConsoleState state) {
    return joinSentences(
        Text.of(CommandMsg.PREVIEW_APPLY_WRONGLY, node), describeIntactCopies(node, state));
  }

  private static Text describeIntactCopies(NodeId node, ConsoleState state) {
    Topology left = state.topology().withSuspects(Set.of(node));
    return Text.of(
        left.hasIntactMajority() ? CommandMsg.PREVIEW_SOUND_LEFT : CommandMsg.PREVIEW_NOT_SOUND,
        left.intactCopies().size(),
        left.voters().size());
  }
}
