package io.lifeboat.cluster.network;

import java.util.LinkedHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the console decide about the messages of a node's process on disturbed links. Each link thus
 * has one queue, however many processes there are. The messages themselves wait here and go
 * directly to their receivers.
 */
public final class RemoteFaults {
  private static final int MAX_WAITING = 8_192;
  private static final long MAX_BYTES = 16L * 1024 * 1024;

  /**
   * How many delivered messages are kept for duplication. Few are needed, because a duplicate
   * follows its original at once.
   */
  private static final int KEPT_FOR_DUPLICATES = 16;

  private final BiConsumer<Long, MessageEnvelope> ask;
  private final LinkedHashMap<Long, PendingMessage> waiting = new LinkedHashMap<>();
  private final LinkedHashMap<Long, PendingMessage> delivered = new LinkedHashMap<>();
  private long waitingBytes;
  private long lastId;

  private record PendingMessage(int bytes, Runnable deliver, Runnable lost) {}

  public RemoteFaults(BiConsumer<Long, MessageEnvelope> ask) {
    this.ask = ask;
  }

  synchronized void transmit(MessageEnvelope message, Runnable deliver, Runnable lost) {
    while (!waiting.isEmpty() && (waiting.size() >= MAX_WAITING || waitingBytes > MAX_BYTES)) {
      applyDecision(waiting.firstEntry().getKey(), false);
    }
    waiting.put(++lastId, new PendingMessage(message.bytes(), deliver, lost));
    waitingBytes += message.bytes();
    ask.accept(lastId, message);
  }

  /**
   * Applies the console's decision: delivers the message, possibly for the second time, or drops
   * it.
   */
  public void applyDecision(long number, boolean passes) {
    PendingMessage message = take(number);
    if (message != null) {
      (passes ? message.deliver() : message.lost()).run();
    }
  }

  private synchronized @Nullable PendingMessage take(long number) {
    PendingMessage message = waiting.remove(number);
    if (message == null) {
      return delivered.remove(number);
    }
    waitingBytes -= message.bytes();
    delivered.put(number, message);
    if (delivered.size() > KEPT_FOR_DUPLICATES) {
      delivered.pollFirstEntry();
    }
    return message;
  }
}
