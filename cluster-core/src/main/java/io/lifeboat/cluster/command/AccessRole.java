package io.lifeboat.cluster.command;

import java.util.Optional;

/** The permissions of a console user. Each role includes those before it. */
public enum AccessRole {
  /** Reads data and logs. */
  VIEWER,
  /** Operates and repairs the cluster. */
  OPERATOR,
  /** Injects and reverts faults. */
  INSTRUCTOR;

  /** Why this role may not give the command; empty when it may. */
  public Optional<Explanation> refusal(Command command) {
    if (compareTo(command.requiredRole()) >= 0) {
      return Optional.empty();
    }
    return Optional.of(this == VIEWER ? Explanation.NEEDS_OPERATOR : Explanation.NEEDS_INSTRUCTOR);
  }
}
