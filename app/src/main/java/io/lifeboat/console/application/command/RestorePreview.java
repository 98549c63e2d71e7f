package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fact.Fact;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DetectionState;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Text;
import java.util.List;

/** Describes what replacing the data with a backup would undo. */
final class RestorePreview {
  private RestorePreview() {}

  static Text of(String backup, ConsoleState state) {
    if (!backup.equals(OperatorCommand.LATEST_BACKUP)) {
      return Text.of(CommandMsg.PREVIEW_RESTORE_OVER, backup, describeEffect(backup, state));
    }
    List<DetectionState.BackupState> backups = state.detection().backups();
    return Text.of(
        CommandMsg.PREVIEW_RESTORE_LATEST,
        backups.isEmpty()
            ? Text.of(CommandMsg.PREVIEW_UNDOES_NOT_KNOWN)
            : describeEffect(backups.getLast().backup().name(), state));
  }

  private static Text describeEffect(String backup, ConsoleState state) {
    if (state.detection().backupNamed(backup).map(DetectionState.BackupState::damage).isPresent()) {
      return Text.of(CommandMsg.PREVIEW_RESTORE_DAMAGED);
    }
    Text loss = describeLoss(backup, state);
    return state
        .detection()
        .backupNamed(backup)
        .filter(DetectionState.BackupState::isFromAbandonedLog)
        .map(_ -> Text.of(CommandMsg.PREVIEW_RESTORE_ABANDONED, loss))
        .orElse(loss);
  }

  private static Text describeLoss(String backup, ConsoleState state) {
    Fact.BackupsCounted counted = state.detection().backupCounts();
    Long missing = counted.missingWrites().get(backup);
    if (missing == null) {
      return Text.of(CommandMsg.PREVIEW_UNDOES_NOT_KNOWN);
    }
    Fact.WritesCounted writes = state.client().writes();
    long since = writes == null ? 0 : Math.max(0, writes.acknowledged() - counted.acknowledged());
    boolean grows = state.workload().enabled() && state.workload().writePercent() > 0;
    return Text.of(
        grows ? CommandMsg.PREVIEW_UNDOES_SO_FAR : CommandMsg.PREVIEW_UNDOES, missing + since);
  }
}
