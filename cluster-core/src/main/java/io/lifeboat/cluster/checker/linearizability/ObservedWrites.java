package io.lifeboat.cluster.checker.linearizability;

import io.lifeboat.cluster.model.ClientAction;
import io.lifeboat.cluster.model.ClientOperation;
import io.lifeboat.cluster.model.OperationEnding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines which writes must stay in a subset of a history so that its verdict applies to the
 * whole.
 *
 * <p>If operations are removed from a legal order, the rest stays legal as long as no remaining
 * operation saw a removed write. A subset therefore always includes all writes that its operations
 * may have seen. If it still has no legal order, the whole history has none.
 */
final class ObservedWrites {
  private final List<ClientOperation> whole;
  private final Set<ClientOperation> part = Collections.newSetFromMap(new IdentityHashMap<>());
  private final boolean hasAppends;

  private ObservedWrites(List<ClientOperation> part, List<ClientOperation> whole) {
    this.whole = whole;
    this.part.addAll(part);
    this.hasAppends = whole.stream().anyMatch(one -> one.action() == ClientAction.APPEND);
  }

  /** The subset plus the writes that it needs, in the order of the whole history. */
  static List<ClientOperation> withRequiredWrites(
      List<ClientOperation> part, List<ClientOperation> whole) {
    return new ObservedWrites(part, whole).complete();
  }

  private List<ClientOperation> complete() {
    List<ClientOperation> fresh = new ArrayList<>(part);
    while (!fresh.isEmpty() && part.size() < whole.size()) {
      OverwriteTimes overwritten = new OverwriteTimes(part);
      List<ClientOperation> added = new ArrayList<>();
      for (ClientOperation observer : fresh) {
        if (isObserver(observer)) {
          addObserved(observer, overwritten.latestCallBefore(observer.calledMicros()), added);
        }
      }
      fresh = added;
    }
    return whole.stream().filter(part::contains).toList();
  }

  /**
   * Adds the writes that this operation may have seen, and the latest write of its value, which
   * shows where the value came from.
   */
  private void addObserved(
      ClientOperation observer, long overwrittenUntil, List<ClientOperation> to) {
    long end = KeyHistory.endMicros(observer);
    ClientOperation latest = null;
    boolean hasSource = false;
    for (ClientOperation write : whole) {
      if (write.calledMicros() > end) {
        break;
      }
      if (write.equals(observer) || !isWrite(write) || !canObserve(observer, write)) {
        continue;
      }
      if (part.contains(write)) {
        hasSource = true;
      } else if (hasAppends || KeyHistory.endMicros(write) >= overwrittenUntil) {
        part.add(write);
        to.add(write);
        hasSource = true;
      } else {
        latest = write;
      }
    }
    if (!hasSource && latest != null && !isFailedCompareAndSet(observer)) {
      part.add(latest);
      to.add(latest);
    }
  }

  private boolean canObserve(ClientOperation observer, ClientOperation write) {
    String seen = observer.action() == ClientAction.READ ? observer.result() : observer.expected();
    String written = KeyHistory.writtenValue(write);
    if (isFailedCompareAndSet(observer)) {
      return hasAppends || !Objects.equals(seen, written);
    }
    return hasAppends ? orEmpty(seen).contains(orEmpty(written)) : Objects.equals(seen, written);
  }

  private static String orEmpty(@Nullable String value) {
    return value == null ? "" : value;
  }

  static boolean isObserver(ClientOperation operation) {
    return operation.action() == ClientAction.READ
        || operation.action() == ClientAction.COMPARE_AND_SET;
  }

  static boolean isFailedCompareAndSet(ClientOperation operation) {
    return operation.action() == ClientAction.COMPARE_AND_SET
        && operation.ending() == OperationEnding.FAILED;
  }

  static boolean isWrite(ClientOperation operation) {
    return operation.action() != ClientAction.READ && !isFailedCompareAndSet(operation);
  }

  /** The time by which a write must have ended to be certainly overwritten at a given moment. */
  private static final class OverwriteTimes {
    private final long[] ends;
    private final long[] calledBefore;

    OverwriteTimes(Set<ClientOperation> part) {
      List<ClientOperation> certain =
          part.stream()
              .filter(one -> isWrite(one) && KeyHistory.isAnswered(one))
              .sorted(Comparator.comparingLong(KeyHistory::endMicros))
              .toList();
      ends = new long[certain.size()];
      calledBefore = new long[certain.size()];
      long latest = Long.MIN_VALUE;
      for (int at = 0; at < ends.length; at++) {
        latest = Math.max(latest, certain.get(at).calledMicros());
        ends[at] = KeyHistory.endMicros(certain.get(at));
        calledBefore[at] = latest;
      }
    }

    /** The latest call of a write that had ended before this moment. */
    long latestCallBefore(long micros) {
      int low = 0;
      int high = ends.length;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (ends[middle] < micros) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      return low == 0 ? Long.MIN_VALUE : calledBefore[low - 1];
    }
  }
}
