package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.ServiceLevel;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.Arrays;

/**
 * Converts between service levels and tables. An operator chooses a level and gets its table; every
 * table has a level that describes it.
 */
public final class ServiceLevels {
  private ServiceLevels() {}

  /** How a level handles a class of requests. */
  public static Treatment treatment(ServiceLevel level, RequestClass request) {
    if (request.kind() == RequestKind.ADMIN) {
      return Treatment.FULL;
    }
    return switch (level) {
      case NORMAL -> Treatment.FULL;
      case REDUCED -> reducedTreatment(request);
      case READ_ONLY -> readOnlyTreatment(request);
      case EMERGENCY -> emergencyTreatment(request);
      case MAINTENANCE -> Treatment.SHED;
    };
  }

  private static Treatment reducedTreatment(RequestClass request) {
    return switch (request.priority()) {
      case CRITICAL -> Treatment.FULL;
      case NORMAL ->
          switch (request.kind()) {
            case LINEARIZABLE_READ -> Treatment.STALE_READ;
            case SCAN -> Treatment.SHED;
            case WRITE, LOCAL_READ, ADMIN -> Treatment.FULL;
          };
      case BATCH -> Treatment.SHED;
    };
  }

  private static Treatment readOnlyTreatment(RequestClass request) {
    return switch (request.kind()) {
      case WRITE -> Treatment.READ_ONLY;
      case LINEARIZABLE_READ, SCAN -> Treatment.STALE_READ;
      case LOCAL_READ, ADMIN -> Treatment.FULL;
    };
  }

  private static Treatment emergencyTreatment(RequestClass request) {
    if (request.priority() != RequestPriority.CRITICAL || request.kind() == RequestKind.SCAN) {
      return Treatment.SHED;
    }
    return request.kind() == RequestKind.LINEARIZABLE_READ ? Treatment.STALE_READ : Treatment.FULL;
  }

  /**
   * The level of a table: <em>normal</em> when all requests are served in full,
   * <em>maintenance</em> when an operator chose that none is served, <em>emergency</em> when at
   * most critical requests are served, <em>read-only</em> when no write is accepted, and
   * <em>reduced</em> in all other cases.
   */
  public static ServiceLevel of(DecisionTable table) {
    if (RequestClass.values().stream().allMatch(each -> table.treatment(each) == Treatment.FULL)) {
      return ServiceLevel.NORMAL;
    }
    boolean criticalServed = isServed(table, RequestPriority.CRITICAL);
    boolean othersServed =
        isServed(table, RequestPriority.NORMAL) || isServed(table, RequestPriority.BATCH);
    if (!othersServed) {
      return !criticalServed && isChosen(table) ? ServiceLevel.MAINTENANCE : ServiceLevel.EMERGENCY;
    }
    boolean writesTaken =
        Arrays.stream(RequestPriority.values())
            .map(priority -> new RequestClass(RequestKind.WRITE, priority))
            .anyMatch(write -> isServed(table.treatment(write)));
    return writesTaken ? ServiceLevel.REDUCED : ServiceLevel.READ_ONLY;
  }

  private static boolean isChosen(DecisionTable table) {
    return RequestClass.values().stream()
        .filter(request -> request.kind() != RequestKind.ADMIN)
        .allMatch(request -> table.decision(request).cause() == TreatmentCause.LEVEL);
  }

  private static boolean isServed(DecisionTable table, RequestPriority priority) {
    return Arrays.stream(RequestKind.values())
        .filter(kind -> kind != RequestKind.ADMIN)
        .anyMatch(kind -> isServed(table.treatment(new RequestClass(kind, priority))));
  }

  /** Whether the request is served, now or later. */
  static boolean isServed(Treatment treatment) {
    return switch (treatment) {
      case FULL, STALE_READ, QUEUED -> true;
      case READ_ONLY, SHED -> false;
    };
  }
}
