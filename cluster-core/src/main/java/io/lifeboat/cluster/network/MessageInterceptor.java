package io.lifeboat.cluster.network;

import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageAction;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Waits for the next request of a kind on one direction of a link, and drops, holds or duplicates
 * only this one.
 */
public final class MessageInterceptor {
  private final String fault;
  private final Link link;
  private final MessageKind kind;
  private final MessageAction action;
  private final Consumer<InFlightMessage> caught;
  private final AtomicBoolean hasTriggered = new AtomicBoolean();

  /**
   * @param caught called with the message, on any thread; it must not block
   */
  public MessageInterceptor(
      String fault,
      Link link,
      MessageKind kind,
      MessageAction action,
      Consumer<InFlightMessage> caught) {
    this.fault = fault;
    this.link = link;
    this.kind = kind;
    this.action = action;
    this.caught = caught;
  }

  String fault() {
    return fault;
  }

  MessageAction action() {
    return action;
  }

  boolean isOnLink(NodeId from, NodeId to) {
    return link.from().equals(from) && link.to().equals(to);
  }

  /**
   * Whether this is the message to intercept. The link's queue calls this and {@link
   * #reportIntercepted} atomically.
   */
  boolean matches(DelayedMessage delayed) {
    return !delayed.answer
        && delayed.kind == kind
        && isOnLink(delayed.from, delayed.to)
        && !hasTriggered.get();
  }

  /** Applies the action to a message that {@link #matches} has matched. */
  void applyTo(DelayedMessage delayed) {
    switch (action) {
      case HOLD -> delayed.hold(fault);
      case DUPLICATE -> delayed.duplicate();
      case RELEASE -> delayed.release();
      case DROP -> {
        // The link's queue drops the message itself.
      }
    }
  }

  /** Reports the intercepted message and stops waiting. */
  void reportIntercepted(InFlightMessage message) {
    hasTriggered.set(true);
    caught.accept(message);
  }
}
