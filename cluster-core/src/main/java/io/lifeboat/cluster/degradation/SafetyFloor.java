package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;

/**
 * The rules that no policy, switch or level can override: without a quorum no write and no
 * linearizable read is accepted, and the requests that an operator needs for a recovery are never
 * refused deliberately.
 */
public final class SafetyFloor {
  private SafetyFloor() {}

  public static DecisionTable applyTo(DecisionTable table, Health health) {
    DecisionTable next =
        table.withTreatments(
            TreatmentCause.ADMIN,
            (request, treatment) ->
                request.kind() == RequestKind.ADMIN ? Treatment.FULL : treatment);
    return applyQuorum(next, health.hasQuorum());
  }

  /** Lets the reads wait that replicas would answer because the quorum is missing. */
  public static DecisionTable holdStaleReads(DecisionTable table) {
    Decision stale = new Decision(Treatment.STALE_READ, TreatmentCause.NO_QUORUM);
    return table.withTreatments(
        TreatmentCause.NO_QUORUM,
        (request, treatment) ->
            table.decision(request).equals(stale) ? Treatment.QUEUED : treatment);
  }

  static DecisionTable applyQuorum(DecisionTable table, boolean hasQuorum) {
    return hasQuorum
        ? table
        : table
            .withTreatments(TreatmentCause.NO_QUORUM, SafetyFloor::treatmentWithoutQuorum)
            .withCause(TreatmentCause.NO_QUORUM, SafetyFloor::isDueToQuorum);
  }

  /**
   * Whether the missing quorum explains this handling. That cause takes precedence over other rules
   * with the same result, because removing those would change nothing.
   */
  private static boolean isDueToQuorum(RequestClass request, Treatment treatment) {
    return treatment != Treatment.FULL
        && treatment == treatmentWithoutQuorum(request, Treatment.FULL);
  }

  private static Treatment treatmentWithoutQuorum(RequestClass request, Treatment treatment) {
    boolean staleWrite = request.kind().isWrite() && treatment == Treatment.STALE_READ;
    if (treatment != Treatment.FULL && !staleWrite) {
      return treatment;
    }
    return switch (request.kind()) {
      case WRITE -> Treatment.READ_ONLY;
      case LINEARIZABLE_READ, SCAN -> Treatment.STALE_READ;
      // A local read may be of any age, and an operator's own request is always tried.
      case LOCAL_READ, ADMIN -> treatment;
    };
  }
}
