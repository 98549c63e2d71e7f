package io.lifeboat.cluster.workload;

import io.lifeboat.cluster.engine.Operation;
import io.lifeboat.cluster.engine.OperationResult;
import io.lifeboat.cluster.storage.keyvalue.Versioned;
import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The log indices of the acknowledged writes, from which the loss of a recovery is counted. */
final class AcknowledgedIndices {
  /** Only a write that was under way when the leader changed can be in two logs. */
  private static final int RETRIES_PER_TERM = 2_048;

  private static final int MAX_RETRIES = 16 * RETRIES_PER_TERM;

  private static final int PAGE = 1 << 16;

  /** In pages, because a restore can make the indices jump by billions. */
  private final NavigableMap<Long, BitSet> pages = new TreeMap<>();

  /** The first writes of each term by their index, with shortened values. */
  private final NavigableMap<Long, Operation.Put> maybeRetried = new TreeMap<>();

  private long term;
  private long writesInTerm;

  void add(String key, @Nullable String value, OperationResult result) {
    if (!(result instanceof OperationResult.Ok(Versioned entry, _, long answeredTerm))
        || entry == null) {
      return;
    }
    set(entry.version());
    writesInTerm = answeredTerm == term ? writesInTerm + 1 : 1;
    term = answeredTerm;
    if (value != null && writesInTerm <= RETRIES_PER_TERM) {
      maybeRetried.put(entry.version(), new Operation.Put(key, ShortValue.of(value)));
    }
    if (maybeRetried.size() > MAX_RETRIES) {
      maybeRetried.pollFirstEntry();
    }
  }

  void set(long index) {
    pages.computeIfAbsent(index / PAGE, _ -> new BitSet()).set(Math.floorMod(index, PAGE));
  }

  boolean contains(long index) {
    BitSet page = pages.get(index / PAGE);
    return page != null && page.get(Math.floorMod(index, PAGE));
  }

  long countUpTo(long index) {
    BitSet last = pages.getOrDefault(index / PAGE, new BitSet());
    return pages.headMap(index / PAGE).values().stream().mapToLong(BitSet::cardinality).sum()
        + last.get(0, Math.floorMod(index, PAGE) + 1).cardinality();
  }

  long count() {
    return countUpTo(Long.MAX_VALUE);
  }

  @Nullable Long highest() {
    Map.Entry<Long, BitSet> last = pages.lastEntry();
    return last == null ? null : Long.valueOf(last.getKey() * PAGE + last.getValue().length() - 1);
  }

  /**
   * Forgets the writes after an index, and returns how many of them are lost.
   *
   * @param firstAttempts the writes that take their place, by index; one that is among both
   *     survives
   */
  long truncate(long keptIndex, Map<Long, Operation.Put> firstAttempts) {
    long lost = count() - countUpTo(keptIndex);
    pages.tailMap(keptIndex / PAGE, false).clear();
    pages
        .getOrDefault(keptIndex / PAGE, new BitSet())
        .clear(Math.floorMod(keptIndex, PAGE) + 1, PAGE);
    pages.values().removeIf(BitSet::isEmpty);
    Collection<Operation.Put> dropped = maybeRetried.tailMap(keptIndex, false).values();
    for (Map.Entry<Long, Operation.Put> attempt : firstAttempts.entrySet()) {
      Operation.Put put = attempt.getValue();
      if (dropped.remove(new Operation.Put(put.key(), ShortValue.of(put.value())))) {
        set(attempt.getKey());
        lost--;
      }
    }
    dropped.clear();
    return lost;
  }
}
