package io.lifeboat.console.application.policy;

import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.model.RequestClass;
import io.lifeboat.cluster.model.Treatment;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The results of a policy for one measurement: a treatment for each class of requests, or a fault.
 *
 * @param treatments the treatments of all classes; empty with a fault
 */
public record PolicyResults(Map<RequestClass, Treatment> treatments, @Nullable DraftFault fault) {
  public PolicyResults {
    treatments = Map.copyOf(treatments);
  }

  static PolicyResults of(PolicyTable table) {
    return new PolicyResults(table.treatments(), null);
  }

  static PolicyResults failed(DraftFault fault) {
    return new PolicyResults(Map.of(), fault);
  }

  /** Whether there is a result. */
  public boolean hasResult() {
    return fault == null;
  }

  /** The treatment of a request class. Valid only if no fault occurred. */
  public Treatment treatment(RequestClass request) {
    return Objects.requireNonNull(treatments.get(request), "a policy that failed says nothing");
  }

  /** The classes with different treatments; empty when one of the policies failed. */
  public List<RequestClass> differences(PolicyResults other) {
    if (!hasResult() || !other.hasResult()) {
      return List.of();
    }
    return RequestClass.values().stream()
        .filter(request -> treatment(request) != other.treatment(request))
        .toList();
  }

  /** Whether a class differs, or one of the policies failed. */
  public boolean differsFrom(PolicyResults other) {
    return hasResult() != other.hasResult() || !differences(other).isEmpty();
  }
}
