package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.model.Failover;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last counts of client operations, and the one closest to the loss of the leader. Immutable.
 *
 * @param atLoss the counts when the latest failover started, or null when they are not known
 */
record ClientOperationCounts(List<Tally> recent, @Nullable Tally atLoss) {
  private static final int KEPT = 32;

  /** The maximum distance between a moment and the counts that are used for it. */
  private static final long NEAR_MICROS = 500_000;

  static final ClientOperationCounts NONE = new ClientOperationCounts(List.of(), null);

  record Tally(long atMicros, Fact.ClientTally counts) {}

  ClientOperationCounts plus(Tally next) {
    List<Tally> last = new ArrayList<>(recent);
    if (last.size() == KEPT) {
      last.removeFirst();
    }
    last.add(next);
    return new ClientOperationCounts(last, atLoss);
  }

  /** Starts a new gap, because another leader was lost. */
  ClientOperationCounts withoutLoss() {
    return new ClientOperationCounts(recent, null);
  }

  /** Chooses the counts closest to the loss again. */
  ClientOperationCounts withLossAt(long atMicros) {
    Tally nearest = atLoss != null && distance(atLoss, atMicros) <= NEAR_MICROS ? atLoss : null;
    for (Tally tally : recent) {
      long distance = distance(tally, atMicros);
      if (nearest == null ? distance <= NEAR_MICROS : distance < distance(nearest, atMicros)) {
        nearest = tally;
      }
    }
    return new ClientOperationCounts(recent, nearest);
  }

  private static long distance(Tally tally, long atMicros) {
    return Math.abs(tally.atMicros - atMicros);
  }

  /**
   * The operations that ended between the loss and the last counts, or null when they are not
   * known.
   */
  Failover.@Nullable Gap gap(long notKnown) {
    if (atLoss == null || recent.isEmpty()) {
      return null;
    }
    Fact.ClientTally from = atLoss.counts;
    Fact.ClientTally to = recent.getLast().counts;
    return new Failover.Gap(
        to.acknowledged() - from.acknowledged(),
        to.refused() - from.refused(),
        to.failed() - from.failed(),
        notKnown);
  }
}
