package io.lifeboat.cluster.fact;

import io.lifeboat.cluster.model.Failover;
import java.util.ArrayList;
import java.util.List;

/** Assigns operations without an answer to failovers. */
final class UnansweredOperations {
  private UnansweredOperations() {}

  /**
   * Counts these operations for the first failover in whose gap they were in progress: they started
   * before the gap ended, and ended after the leader was lost. Operations outside every gap are not
   * counted.
   *
   * @param failovers oldest first
   * @param toldAtMicros when the last of them may have ended
   */
  static List<Failover> assignToFailovers(
      List<Failover> failovers, Fact.OperationsNotKnown operations, long toldAtMicros) {
    for (int i = 0; i < failovers.size(); i++) {
      Failover one = failovers.get(i);
      long next =
          i + 1 < failovers.size() ? failovers.get(i + 1).startedAtMicros() : Long.MAX_VALUE;
      boolean lostBefore = one.startedAtMicros() <= toldAtMicros;
      if (lostBefore && operations.firstStartedMicros() < Math.min(next, firstSuccessMicros(one))) {
        List<Failover> all = new ArrayList<>(failovers);
        all.set(i, one.withNotKnown(operations.count()));
        return List.copyOf(all);
      }
    }
    return failovers;
  }

  private static long firstSuccessMicros(Failover failover) {
    Double ms = failover.firstClientSuccessMs();
    return ms == null ? Long.MAX_VALUE : failover.startedAtMicros() + Math.round(ms * 1_000);
  }
}
