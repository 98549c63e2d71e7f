package io.lifeboat.cluster.degradation.policy;

import io.lifeboat.cluster.model.Health;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.RequestPriority;
import io.lifeboat.cluster.model.Treatment;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The results of a policy for every class of requests in one measurement. It has no side effects,
 * so it is also used for dry runs.
 */
public record PolicyTable(Map<RequestClass, Treatment> treatments) {
  public PolicyTable {
    if (!treatments.keySet().containsAll(RequestClass.values())) {
      throw new IllegalArgumentException("A table has a treatment for every class");
    }
    Map<RequestClass, Treatment> ordered = new LinkedHashMap<>();
    for (RequestClass request : RequestClass.values()) {
      ordered.put(request, Objects.requireNonNull(treatments.get(request)));
    }
    treatments = Collections.unmodifiableMap(ordered);
  }

  /** Evaluates all classes and stops at the first fault. */
  public static PolicyTable of(Policy policy, Health health) throws PolicyFaultException {
    Map<RequestClass, Treatment> treatments = new LinkedHashMap<>();
    for (RequestClass request : RequestClass.values()) {
      treatments.put(request, policy.decide(request, health));
    }
    return new PolicyTable(treatments);
  }

  public PolicyTable withBatchShed() {
    Map<RequestClass, Treatment> next = new LinkedHashMap<>(treatments);
    next.replaceAll((request, treatment) ->
        request.priority() == RequestPriority.BATCH ? Treatment.SHED : treatment);
    return new PolicyTable(next);
  }

  public Treatment treatment(RequestClass request) {
    return Objects.requireNonNull(treatments.get(request));
  }
}
