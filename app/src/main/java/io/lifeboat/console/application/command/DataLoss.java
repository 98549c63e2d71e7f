package io.lifeboat.console.application.command;

import io.lifeboat.cluster.command.Arguments;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;

/** The commands that can lose acknowledged data, and so need a confirmation. */
public final class DataLoss {
  private DataLoss() {}

  public static boolean needsConfirmation(Command command) {
    return replacesData(command) || mayDamageLastCopies(command);
  }

  /** Whether it goes back to a survivor's or a backup's data. */
  public static boolean replacesData(Command command) {
    return command instanceof OperatorCommand.RecoverQuorum
        || (command instanceof OperatorCommand.RestoreBackup restore && restore.replacesData());
  }

  /** Whether it may leave no majority of intact copies. */
  public static boolean mayDamageLastCopies(Command command) {
    return Arguments.of(command).isTrue(Arguments.EVEN_IF_LAST);
  }
}
