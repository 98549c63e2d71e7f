package io.lifeboat.cluster.network;

import com.google.common.primitives.Bytes;
import io.lifeboat.cluster.environment.ClockControl;
import io.lifeboat.cluster.model.InFlightMessage;
import io.lifeboat.cluster.model.Link;
import io.lifeboat.cluster.model.MessageKind;
import io.lifeboat.cluster.model.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Ties the messages of a cluster to its clock. A message needs no timer, so in a pause it is held
 * until a step releases it. In slow motion it takes as long on the cluster's clock as it usually
 * does. Thread-safe.
 */
public final class MessageGate {
  private static final long USUAL_DELAY_NANOS = 250_000;

  private final Map<Link, LinkQueue> lanes;
  private final MessageClassifier classifier;
  private volatile boolean isClosed;
  private volatile boolean isSlow;

  /** The request that a message is, or that it answers. */
  @SuppressWarnings("ArrayRecordComponent") // it is never compared, and a copy would be costly
  record Request(String type, byte[] payload) {
    static final Request UNKNOWN = new Request("", new byte[0]);
  }

  /** A message that the pause holds. */
  public final class Held {
    private final DelayedMessage message;

    private Held(DelayedMessage message) {
      this.message = message;
    }

    public Link link() {
      return new Link(message.from, message.to);
    }

    public MessageKind kind() {
      return message.kind;
    }

    /** Also true for a one-way message that responds to another. */
    public boolean isResponse() {
      return message.answer
          || classifier.isResponse(message.request.type(), message.request.payload());
    }

    /** Whether it has these bytes, or answers a request that has them. */
    public boolean concerns(byte[] content) {
      return Bytes.indexOf(message.request.payload(), content) >= 0;
    }

    /** Puts it on its link, where it is seen in flight and outlives its sender. */
    public void show() {
      lane().updateMessage(message.id, held -> held.hold(InFlightMessage.HELD_BY_STEP));
    }

    public void hide() {
      lane().updateMessage(message.id, held -> held.removeHold(InFlightMessage.HELD_BY_STEP));
    }

    /** Faults still apply to it. */
    public void release() {
      lane().updateMessage(message.id, DelayedMessage::endPause);
    }

    private LinkQueue lane() {
      return Objects.requireNonNull(lanes.get(link()));
    }
  }

  MessageGate(Map<Link, LinkQueue> lanes, MessageClassifier classifier) {
    this.lanes = lanes;
    this.classifier = classifier;
  }

  /** Follows a change of the clock. The end of a pause releases all messages. */
  public void setPace(boolean paused, int percent) {
    isSlow = percent < ClockControl.FULL_SPEED;
    isClosed = paused;
    if (!paused) {
      lanes.values().forEach(lane -> lane.updateAll(DelayedMessage::endPause));
    }
  }

  /** Whether messages may go past it. */
  boolean isOpen() {
    return !isClosed && !isSlow;
  }

  /** Call this with the lock of the message's queue, so that no release misses it. */
  void admit(DelayedMessage message) {
    if (isClosed) {
      message.hold(DelayedMessage.BY_CLOCK);
    } else if (isSlow) {
      message.delay(DelayedMessage.BY_CLOCK, USUAL_DELAY_NANOS);
    }
  }

  /** The oldest first. */
  public List<Held> held() {
    return lanes.values().stream()
        .flatMap(lane -> lane.select(DelayedMessage::isPaused).stream())
        .sorted(Comparator.comparingLong(message -> message.id))
        .map(Held::new)
        .toList();
  }

  /** A message that no step has shown has not left its sender, and ends with it. */
  void onProcessEnded(NodeId sender) {
    lanes.forEach((link, lane) -> {
      if (isClosed && link.from().equals(sender)) {
        lane.select(message -> message.isPaused() && !message.isShown())
            .forEach(message -> lane.drop(message.id));
      }
    });
  }
}
