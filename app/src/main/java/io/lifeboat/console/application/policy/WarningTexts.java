package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.degradation.policy.PolicyWarning;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.PolicyMsg;
import io.lifeboat.console.application.text.Text;

/** The message of a policy's warning, for the editor and the command line. */
public final class WarningTexts {
  private static final KeysByName<PolicyWarning.Kind> KINDS =
      KeysByName.of(PolicyWarning.Kind.class, PolicyMsg.class, "warning-*");

  private WarningTexts() {}

  public static Text of(PolicyWarning warning) {
    return KINDS.text(warning.kind(), warning.arguments().toArray());
  }
}
