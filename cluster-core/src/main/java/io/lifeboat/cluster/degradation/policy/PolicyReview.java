package io.lifeboat.cluster.degradation.policy;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.Comparator;
import java.util.List;

/** The errors and warnings of a policy, each in the order of the source and without repeats. */
public record PolicyReview(List<LocatedFault> errors, List<PolicyWarning> warnings) {
  public PolicyReview {
    errors =
        errors.stream()
            .distinct()
            .sorted(
                Comparator.comparingInt((LocatedFault error) -> error.fault().line())
                    .thenComparingInt(LocatedFault::column))
            .toList();
    warnings =
        warnings.stream()
            .distinct()
            .sorted(
                Comparator.comparingInt(PolicyWarning::line)
                    .thenComparingInt(PolicyWarning::column))
            .toList();
  }

  /** A review that found only this fault. */
  public static PolicyReview of(PolicySource source, PolicyFaultException thrown) {
    return new PolicyReview(List.of(thrown.locatedIn(source)), List.of());
  }

  public List<PolicyFault> faults() {
    return errors.stream().map(LocatedFault::fault).toList();
  }
}
