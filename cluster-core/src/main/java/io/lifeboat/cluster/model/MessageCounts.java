package io.lifeboat.cluster.model;

import java.util.AbstractMap;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The number of messages of each kind. Immutable. It needs no hashing, because traffic is counted
 * on all links several times a second.
 */
public final class MessageCounts extends AbstractMap<MessageKind, Long> {
  private static final MessageKind[] KINDS = MessageKind.values();

  public static final MessageCounts NONE = new MessageCounts(new long[KINDS.length], 0);

  private final long[] byKind;

  /** A bit for each kind that has an entry, even if its number is zero. */
  private final int listedKindBits;

  private MessageCounts(long[] byKind, int listedKindBits) {
    this.byKind = byKind;
    this.listedKindBits = listedKindBits;
  }

  public static MessageCounts copyOf(Map<MessageKind, Long> counts) {
    if (counts instanceof MessageCounts same) {
      return same;
    }
    MessageCounts copy = NONE;
    for (Map.Entry<MessageKind, Long> count : counts.entrySet()) {
      copy = copy.with(count.getKey(), count.getValue());
    }
    return copy;
  }

  /** The counts with another number for this kind. */
  public MessageCounts with(MessageKind kind, long count) {
    long[] next = Arrays.copyOf(byKind, byKind.length);
    next[kind.ordinal()] = count;
    return new MessageCounts(next, listedKindBits | 1 << kind.ordinal());
  }

  public MessageCounts plus(MessageCounts other) {
    long[] sums = new long[byKind.length];
    for (int kind = 0; kind < sums.length; kind++) {
      sums[kind] = byKind[kind] + other.byKind[kind];
    }
    return new MessageCounts(sums, listedKindBits | other.listedKindBits);
  }

  /** The number for this kind; zero if it has no entry. */
  public long of(MessageKind kind) {
    return byKind[kind.ordinal()];
  }

  /** The sum of all kinds. */
  public long sum() {
    long sum = 0;
    for (long count : byKind) {
      sum += count;
    }
    return sum;
  }

  @Override
  public int size() {
    return Integer.bitCount(listedKindBits);
  }

  @Override
  public boolean containsKey(@Nullable Object key) {
    return key instanceof MessageKind kind && (listedKindBits & 1 << kind.ordinal()) != 0;
  }

  @Override
  public Set<Entry<MessageKind, Long>> entrySet() {
    Map<MessageKind, Long> entries = new EnumMap<>(MessageKind.class);
    for (MessageKind kind : KINDS) {
      if (containsKey(kind)) {
        entries.put(kind, of(kind));
      }
    }
    return Collections.unmodifiableMap(entries).entrySet();
  }
}
