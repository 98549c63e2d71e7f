package io.lifeboat.cluster.degradation;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestKind;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the gateway applies to requests.
 *
 * @param yielding the classes that are degraded only because of the load. They still get the
 *     capacity that more important requests leave unused
 * @param forcedStale the classes that a switch sends to the replicas whenever they are served
 */
public record GatewayRules(
    DecisionTable table, Set<RequestClass> yielding, Set<RequestClass> forcedStale) {
  /** The places in the priority queue, and in the queue of requests that the rules hold back. */
  public static final int QUEUE_CAPACITY = 256;

  public GatewayRules {
    yielding = ImmutableSet.copyOf(yielding);
    forcedStale = ImmutableSet.copyOf(forcedStale);
  }

  /** Rules that apply to every request, whatever capacity is unused. */
  public static GatewayRules strict(DecisionTable table) {
    return new GatewayRules(table, Set.of(), Set.of());
  }

  /**
   * Rules in which the classes yield that are degraded only because of the load.
   *
   * @param withoutLoad the table that the same policy, level and switches give without load
   */
  public static GatewayRules of(DecisionTable table, DecisionTable withoutLoad, Health health) {
    Decision stale = new Decision(Treatment.STALE_READ, TreatmentCause.SWITCH);
    Set<RequestClass> forcedStale =
        Maps.filterValues(withoutLoad.decisions(), stale::equals).keySet();
    return new GatewayRules(
        table,
        RequestClass.values().stream()
            .filter(request ->
                withoutLoad.treatment(request) == Treatment.FULL
                    || (forcedStale.contains(request)
                        && table.treatment(request) == Treatment.SHED))
            .filter(request -> canYield(table.treatment(request), health))
            .collect(Collectors.toSet()),
        forcedStale);
  }

  private static boolean canYield(Treatment treatment, Health health) {
    return switch (treatment) {
      case QUEUED -> true;
      // Without an overload, the policy wants to keep capacity unused, for example to save cost.
      case STALE_READ, SHED -> health.queueDepth() > 0;
      case FULL, READ_ONLY -> false;
    };
  }

  /** Makes the requests of these kinds wait that would be served, because settings are missing. */
  public GatewayRules holding(Set<RequestKind> kinds) {
    Decision wait = new Decision(Treatment.QUEUED, TreatmentCause.LOADING);
    Set<RequestClass> held =
        RequestClass.values().stream()
            .filter(request -> kinds.contains(request.kind()))
            .filter(request -> ServiceLevels.isServed(admissionDecision(request).treatment()))
            .collect(Collectors.toSet());
    return new GatewayRules(
        new DecisionTable(
            Maps.transformEntries(
                table.decisions(), (request, own) -> held.contains(request) ? wait : own)),
        Sets.difference(yielding, held),
        forcedStale);
  }

  /** The decision for an arriving request. A class that yields is admitted first. */
  public Decision admissionDecision(RequestClass request) {
    Decision decision = table.decision(request);
    Treatment served = forcedStale.contains(request) ? Treatment.STALE_READ : Treatment.FULL;
    return yielding.contains(request) ? new Decision(served, decision.cause()) : decision;
  }

  /** Whether the class is shed or read from replicas, except when there is spare capacity. */
  public boolean needsSpareCapacity(RequestClass request) {
    return yielding.contains(request) && table.treatment(request) != Treatment.QUEUED;
  }
}
