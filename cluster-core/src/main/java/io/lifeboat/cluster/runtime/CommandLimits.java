package io.lifeboat.cluster.runtime;

import com.google.common.math.LongMath;
import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.command.OperatorCommand;
import io.lifeboat.cluster.fault.FaultDescription;
import io.lifeboat.cluster.fault.Faults;
import io.lifeboat.cluster.model.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * What ends a command that gets no outcome from its handler: the end of the process that it waits
 * for, and a time limit. The handlers' own limits are shorter.
 */
final class CommandLimits {
  /** Enough for the longest single step: the start of a node with a large log. */
  private static final long STEP_MS = Duration.ofMinutes(3).toMillis();

  /** For commands that move the whole state, and that end by themselves when it stops moving. */
  private static final long TRANSFER_MS = Duration.ofHours(1).toMillis();

  private CommandLimits() {}

  static long limitMs(Command command, int members) {
    return switch (command) {
      case OperatorCommand.RestartNode c -> restartMs(c.pauseMs());
      case OperatorCommand.RollingRestart c ->
          LongMath.saturatedMultiply(restartMs(c.pauseMs()), members);
      case OperatorCommand.BackUp _,
          OperatorCommand.DeleteOldLoad _,
          OperatorCommand.VerifyBackup _,
          OperatorCommand.RecoverQuorum _,
          OperatorCommand.RestoreBackup _,
          OperatorCommand.AddNode _,
          OperatorCommand.ReplaceNode _,
          OperatorCommand.RebuildNode _ ->
          TRANSFER_MS;
      default -> STEP_MS;
    };
  }

  private static long restartMs(long pauseMs) {
    return LongMath.saturatedAdd(Math.max(0, pauseMs), STEP_MS);
  }

  /**
   * The node whose running process must answer. Commands that end a process themselves, or that
   * work on files, have none.
   */
  static Optional<NodeId> respondingNode(Command command) {
    return switch (command) {
      case OperatorCommand.CompactLog c -> Optional.of(c.node());
      case OperatorCommand.InspectLog c -> Optional.of(c.node());
      case OperatorCommand.LocalRead c -> Optional.of(c.node());
      case OperatorCommand.ScrubNode c -> Optional.of(c.node());
      case OperatorCommand.TransferLeadership c -> Optional.of(c.node());
      case NemesisCommand.Inject c ->
          Faults.describe(c).filter(FaultDescription::awaitsNode).map(_ -> Arguments.of(c).node());
      default -> Optional.empty();
    };
  }
}
