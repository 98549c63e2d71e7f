package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.OperatorCommand;

/** What a planned change does to each member. */
public enum Change {
  RESTART,
  /** A member under another name takes its place. */
  MOVE,
  /** Members move to other sites, until the cluster survives the loss of any. */
  SPREAD,
  /** It restarts with a flag. */
  FLAG,
  DEFRAGMENT,
  /** It gets a new certificate. */
  RENEW,
  /** It restarts with the next minor version. */
  UPGRADE;

  public boolean needsExternalEngine() {
    return this != RESTART && !replacesMembers();
  }

  public boolean replacesMembers() {
    return this == MOVE || this == SPREAD;
  }

  /** Whether it needs this command, although that takes a working member away. */
  public boolean needs(Command command) {
    return switch (command) {
      case OperatorCommand.StopNode _ -> this != DEFRAGMENT && this != RENEW;
      case OperatorCommand.RestartNode _ -> this == RESTART || this == FLAG || this == UPGRADE;
      case OperatorCommand.RemoveNode _, OperatorCommand.ReplaceNode _ -> replacesMembers();
      default -> false;
    };
  }
}
