package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.model.PolicyFault;

/**
 * Thrown when a script exceeds a limit. It is an error, not an exception, because Lua's {@code
 * pcall} catches exceptions.
 */
final class LimitExceededError extends Error {
  private static final long serialVersionUID = 1L;

  private final PolicyFault.Kind kind;

  LimitExceededError(PolicyFault.Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  PolicyFault.Kind kind() {
    return kind;
  }
}
