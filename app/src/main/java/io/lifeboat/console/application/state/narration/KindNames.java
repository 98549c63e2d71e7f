package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.console.application.text.FactsMsg;
import io.lifeboat.console.application.text.KeysByName;
import io.lifeboat.console.application.text.MessageKey;
import io.lifeboat.console.application.text.NemesisMsg;

/**
 * The names of a kind of message, and of the actions on a message.
 *
 * @param singular in a sentence: "vote request"
 * @param plural in a sentence: "vote requests"
 * @param label on a button: "Vote"
 */
public record KindNames(MessageKey singular, MessageKey plural, MessageKey label) {
  private static final KeysByName<MessageKind> SINGULARS =
      KeysByName.of(MessageKind.class, FactsMsg.class, "request-*");
  private static final KeysByName<MessageKind> PLURALS =
      KeysByName.of(MessageKind.class, FactsMsg.class, "messages-*");
  private static final KeysByName<MessageKind> LABELS =
      KeysByName.of(MessageKind.class, NemesisMsg.class, "kind-*");
  private static final KeysByName<MessageAction> VERBS =
      KeysByName.of(MessageAction.class, FactsMsg.class, "action-*");
  private static final KeysByName<MessageAction> BUTTONS =
      KeysByName.of(MessageAction.class, NemesisMsg.class, "message-*");

  public static KindNames of(MessageKind kind) {
    return new KindNames(SINGULARS.key(kind), PLURALS.key(kind), LABELS.key(kind));
  }

  /** The action in a sentence. */
  public static MessageKey verb(MessageAction action) {
    return VERBS.key(action);
  }

  /** The action on a button. */
  public static MessageKey button(MessageAction action) {
    return BUTTONS.key(action);
  }
}
