package io.lifeboat.console.application.state.reducer;

import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.model.NodeMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one index at which all digests are shown. Replicas report one by one, so a newer
 * index is shown when all that are shown now have reported it, or when they were given time to.
 *
 * @param pending the reports at newer indices, sorted
 * @param dueMicros until when missing reports are awaited
 */
record DigestTracker(Reports shown, List<Reports> pending, long dueMicros) {
  static final DigestTracker EMPTY =
      new DigestTracker(new Reports(0, NodeMap.empty()), List.of(), Long.MAX_VALUE);

  /** Digests are reported twice a second, so a replica may miss one round. */
  static final long PATIENCE_MICROS = 750_000;

  private static final int MAX_PENDING = 32;

  record Reports(long index, NodeMap<String> digests) {
    Reports with(NodeId node, String digest) {
      return new Reports(index, digests.with(node, digest));
    }

    Reports without(NodeId node) {
      return new Reports(index, digests.without(node));
    }
  }

  long index() {
    return shown.index;
  }

  @Nullable String digestOf(NodeId node) {
    return shown.digests.get(node);
  }

  DigestTracker plus(NodeId node, long index, String digest, long atMicros) {
    if (index <= shown.index) {
      return index < shown.index
          ? this
          : new DigestTracker(shown.with(node, digest), pending, dueMicros);
    }
    List<Reports> next = new ArrayList<>(pending);
    int place = 0;
    while (place < next.size() && next.get(place).index < index) {
      place++;
    }
    boolean isKnown = place < next.size() && next.get(place).index == index;
    Reports reports =
        (isKnown ? next.remove(place) : new Reports(index, NodeMap.empty())).with(node, digest);
    if (reports.digests.keySet().containsAll(shown.digests.keySet())) {
      return showing(reports, atMicros);
    }
    next.add(place, reports);
    if (next.size() > MAX_PENDING) {
      next.removeFirst();
    }
    return new DigestTracker(shown, next, Math.min(dueMicros, atMicros + PATIENCE_MICROS));
  }

  boolean isOverdue(long atMicros) {
    return atMicros >= dueMicros;
  }

  /** Shows the newest of the indices that most replicas have reported. */
  DigestTracker withoutWaiting() {
    return showing(
        pending.stream()
            .filter(each -> !each.digests.isEmpty())
            .max(
                Comparator.comparingInt((Reports each) -> each.digests.size())
                    .thenComparingLong(Reports::index))
            .orElse(shown),
        dueMicros);
  }

  private DigestTracker showing(Reports next, long atMicros) {
    List<Reports> newer =
        pending.stream()
            .filter(each -> each.index > next.index && !each.digests.isEmpty())
            .toList();
    return new DigestTracker(
        next, newer, newer.isEmpty() ? Long.MAX_VALUE : atMicros + PATIENCE_MICROS);
  }

  /** Forgets a process that has ended. Its successor may apply the same indices again. */
  DigestTracker without(NodeId node) {
    Reports left = shown.without(node);
    return new DigestTracker(
        left.digests.isEmpty() ? EMPTY.shown : left,
        pending.stream().map(each -> each.without(node)).toList(),
        dueMicros);
  }
}
