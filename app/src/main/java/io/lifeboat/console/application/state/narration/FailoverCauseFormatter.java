package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.FailoverCause;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;

/** Describes failovers. */
public final class FailoverCauseFormatter {
  private static final KeysByName<FailoverCause> CAUSES =
      KeysByName.of(FailoverCause.class, FactsMsg.class, "lost-by-*");

  private FailoverCauseFormatter() {}

  /** Why the leader was lost, in a few words. */
  public static MessageKey cause(FailoverCause cause) {
    return CAUSES.key(cause);
  }
}
