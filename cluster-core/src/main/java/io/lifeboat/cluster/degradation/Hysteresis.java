package io.lifeboat.cluster.degradation;

import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Prevents flapping, so that policies need no hysteresis themselves. A class is degraded at once,
 * but restored only after the policy has requested this continuously for some time. Not
 * thread-safe.
 */
public final class Hysteresis {
  private final long calmMicros;
  private final Map<RequestClass, Treatment> inForce = new HashMap<>();

  /** For each class, the time since which the policy has requested better service. */
  private final Map<RequestClass, Long> betterSince = new HashMap<>();

  /** For each class, the strictest handling that the policy has requested in that time. */
  private final Map<RequestClass, Treatment> betterBy = new HashMap<>();

  /**
   * Creates a filter that applies the policy's first table at once.
   *
   * @param calmMs how long the policy must request better service before a class is restored
   */
  public Hysteresis(long calmMs) {
    this.calmMicros = calmMs * 1_000;
  }

  /**
   * The table to apply now.
   *
   * @param nowMicros on a monotonic clock
   */
  public PolicyTable next(PolicyTable wanted, long nowMicros) {
    Map<RequestClass, Treatment> next = new LinkedHashMap<>();
    wanted
        .treatments()
        .forEach((request, want) -> next.put(request, next(request, want, nowMicros)));
    inForce.putAll(next);
    return new PolicyTable(next);
  }

  private Treatment next(RequestClass request, Treatment want, long nowMicros) {
    Treatment treatment = inForce.getOrDefault(request, want);
    if (want.compareTo(treatment) >= 0) {
      reset(request);
      return want;
    }
    long since = betterSince.computeIfAbsent(request, r -> nowMicros);
    Treatment by = betterBy.merge(request, want, Treatment::atLeast);
    if (nowMicros - since < calmMicros) {
      return treatment;
    }
    reset(request);
    return by;
  }

  private void reset(RequestClass request) {
    betterSince.remove(request);
    betterBy.remove(request);
  }
}
