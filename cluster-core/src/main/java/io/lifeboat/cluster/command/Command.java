package io.lifeboat.cluster.command;

import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** A request to the cluster. Only the facts that follow show its effect. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "do")
public sealed interface Command
    permits OperatorCommand, NemesisCommand, SwitchCommand, LogbookCommand {
  /** The lowest role that may give this command. */
  AccessRole requiredRole();
}
