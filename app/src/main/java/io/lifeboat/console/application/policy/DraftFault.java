package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.console.application.text.PolicyMsg;

/**
 * A fault in a text, according to the engine.
 *
 * @param line counted from 1; 0 when no single line is at fault
 * @param kind the kind of fault, in the user's language
 * @param message a message from the script language or its sandbox
 * @param isOwn false when the text was not checked, for example because Python could not start
 */
public record DraftFault(int line, PolicyMsg kind, String message, boolean isOwn) {
  static DraftFault of(PolicyFault fault) {
    return new DraftFault(
        fault.line(),
        messageKey(fault.kind()),
        fault.message(),
        fault.kind() != PolicyFault.Kind.ENGINE);
  }

  private static PolicyMsg messageKey(PolicyFault.Kind kind) {
    return switch (kind) {
      case SYNTAX -> PolicyMsg.FAULT_SYNTAX;
      case REJECTED -> PolicyMsg.FAULT_REJECTED;
      case RUNTIME -> PolicyMsg.FAULT_RUNTIME;
      case TIME -> PolicyMsg.FAULT_TIME;
      case MEMORY -> PolicyMsg.FAULT_MEMORY;
      case BAD_VERDICT -> PolicyMsg.FAULT_BAD_VERDICT;
      case ENGINE -> PolicyMsg.FAULT_ENGINE;
    };
  }
}
