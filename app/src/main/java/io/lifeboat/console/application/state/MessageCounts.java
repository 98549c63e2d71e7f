package io.lifeboat.console.application.state;

import io.lifeboat.cluster.model.MessageKind;
import java.util.Arrays;
import java.util.Map;

/** The number of messages of each kind. Immutable. */
public final class MessageCounts {
  public static final MessageCounts NONE = new MessageCounts(new long[MessageKind.values().length]);

  private final long[] byKind;

  private MessageCounts(long[] byKind) {
    this.byKind = byKind;
  }

  public static MessageCounts of(Map<MessageKind, Long> counts) {
    long[] byKind = new long[NONE.byKind.length];
    for (Map.Entry<MessageKind, Long> count : counts.entrySet()) {
      byKind[count.getKey().ordinal()] = count.getValue();
    }
    return new MessageCounts(byKind);
  }

  public MessageCounts plus(MessageCounts other) {
    long[] sums = new long[byKind.length];
    for (int kind = 0; kind < sums.length; kind++) {
      sums[kind] = byKind[kind] + other.byKind[kind];
    }
    return new MessageCounts(sums);
  }

  public long of(MessageKind kind) {
    return byKind[kind.ordinal()];
  }

  /** The sum of all kinds. */
  public long sum() {
    return Arrays.stream(byKind).sum();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MessageCounts counts && Arrays.equals(byKind, counts.byKind);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(byKind);
  }

  @Override
  public String toString() {
    return Arrays.toString(byKind);
  }
}
