package io.lifeboat.cluster.degradation;

import com.google.common.collect.Maps;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import io.lifeboat.cluster.model.TreatmentCause;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** How each class of requests is handled, and why. */
public record DecisionTable(Map<RequestClass, Decision> decisions) {
  public DecisionTable {
    if (!decisions.keySet().containsAll(RequestClass.values())) {
      throw new IllegalArgumentException("A table has a decision for every class");
    }
    Map<RequestClass, Decision> ordered = new LinkedHashMap<>();
    for (RequestClass request : RequestClass.values()) {
      ordered.put(request, Objects.requireNonNull(decisions.get(request)));
    }
    decisions = Collections.unmodifiableMap(ordered);
  }

  /** The table as the policy returned it. */
  public static DecisionTable of(PolicyTable policy) {
    return new DecisionTable(
        Maps.transformValues(
            policy.treatments(), treatment -> new Decision(treatment, TreatmentCause.POLICY)));
  }

  public Decision decision(RequestClass request) {
    return Objects.requireNonNull(decisions.get(request));
  }

  public Treatment treatment(RequestClass request) {
    return decision(request).treatment();
  }

  /** Replaces the cause for some classes. */
  DecisionTable withCause(TreatmentCause cause, BiPredicate<RequestClass, Treatment> to) {
    Map<RequestClass, Decision> next = new LinkedHashMap<>();
    decisions.forEach((request, before) ->
        next.put(
            request,
            to.test(request, before.treatment())
                ? new Decision(before.treatment(), cause)
                : before));
    return new DecisionTable(next);
  }

  /**
   * Changes how classes are handled. A class that does not change keeps its cause.
   *
   * @param change maps a class and its current handling to the new handling
   */
  DecisionTable withTreatments(
      TreatmentCause cause, BiFunction<RequestClass, Treatment, Treatment> change) {
    Map<RequestClass, Decision> next = new LinkedHashMap<>();
    decisions.forEach((request, before) -> {
      Treatment after = change.apply(request, before.treatment());
      next.put(request, after == before.treatment() ? before : new Decision(after, cause));
    });
    return new DecisionTable(next);
  }
}
