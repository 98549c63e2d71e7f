package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.PolicyMsg;

/**
 * A fault in a text, according to the engine.
 *
 * @param line counted from 1; 0 when no single line is at fault
 * @param kind the kind of fault, in the user's language
 * @param message a message from the script language or its sandbox
 * @param isOwn false when the text was not checked, for example because Python could not start
 */
public record DraftFault(int line, MessageKey kind, String message, boolean isOwn) {
  private static final KeysByName<PolicyFault.Kind> KINDS =
      KeysByName.of(PolicyFault.Kind.class, PolicyMsg.class, "fault-*");

  static DraftFault of(PolicyFault fault) {
    return new DraftFault(
        fault.line(),
        KINDS.key(fault.kind()),
        fault.message(),
        fault.kind() != PolicyFault.Kind.ENGINE);
  }
}
