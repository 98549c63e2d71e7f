package io.lifeboat.console.application.state.narration;

import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.console.application.text.FactsMsg;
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
  public static KindNames of(MessageKind kind) {
    return switch (kind) {
      case POLL ->
          new KindNames(FactsMsg.REQUEST_POLL, FactsMsg.MESSAGES_POLL, NemesisMsg.KIND_POLL);
      case VOTE ->
          new KindNames(FactsMsg.REQUEST_VOTE, FactsMsg.MESSAGES_VOTE, NemesisMsg.KIND_VOTE);
      case APPEND ->
          new KindNames(FactsMsg.REQUEST_APPEND, FactsMsg.MESSAGES_APPEND, NemesisMsg.KIND_APPEND);
      case HEARTBEAT ->
          new KindNames(
              FactsMsg.REQUEST_HEARTBEAT, FactsMsg.MESSAGES_HEARTBEAT, NemesisMsg.KIND_HEARTBEAT);
      case INSTALL ->
          new KindNames(
              FactsMsg.REQUEST_INSTALL, FactsMsg.MESSAGES_INSTALL, NemesisMsg.KIND_INSTALL);
      case CONFIGURE ->
          new KindNames(
              FactsMsg.REQUEST_CONFIGURE, FactsMsg.MESSAGES_CONFIGURE, NemesisMsg.KIND_CONFIGURE);
      case MEMBERSHIP ->
          new KindNames(
              FactsMsg.REQUEST_MEMBERSHIP,
              FactsMsg.MESSAGES_MEMBERSHIP,
              NemesisMsg.KIND_MEMBERSHIP);
      case TRANSFER ->
          new KindNames(
              FactsMsg.REQUEST_TRANSFER, FactsMsg.MESSAGES_TRANSFER, NemesisMsg.KIND_TRANSFER);
      case CLIENT ->
          new KindNames(FactsMsg.REQUEST_CLIENT, FactsMsg.MESSAGES_CLIENT, NemesisMsg.KIND_CLIENT);
    };
  }

  /** The action in a sentence. */
  public static MessageKey verb(MessageAction action) {
    return switch (action) {
      case DROP -> FactsMsg.ACTION_DROP;
      case HOLD -> FactsMsg.ACTION_HOLD;
      case RELEASE -> FactsMsg.ACTION_RELEASE;
      case DUPLICATE -> FactsMsg.ACTION_DUPLICATE;
    };
  }

  /** The action on a button. */
  public static MessageKey button(MessageAction action) {
    return switch (action) {
      case DROP -> NemesisMsg.MESSAGE_DROP;
      case HOLD -> NemesisMsg.MESSAGE_HOLD;
      case RELEASE -> NemesisMsg.MESSAGE_RELEASE;
      case DUPLICATE -> NemesisMsg.MESSAGE_DUPLICATE;
    };
  }
}
