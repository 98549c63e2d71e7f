package io.lifeboat.cluster.degradation.policy;

import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.List;

/**
 * Checks and loads policies. No source can harm the process: a script that uses too much time or
 * memory is stopped.
 */
public interface PolicyEngine {

  /**
   * Finds the faults of a source: syntax errors, and wrong results with the measurements of {@link
   * SampleHealth}.
   *
   * @return in the order of lines; empty for a valid policy
   */
  List<PolicyFault> check(PolicySource source);

  /** The faults with their columns, and the warnings. An engine need not know either. */
  default PolicyReview review(PolicySource source) {
    return new PolicyReview(
        check(source).stream().map(fault -> LocatedFault.atStartOfLine(source, fault)).toList(),
        List.of());
  }

  /** Loads a policy. The caller closes it. */
  Policy load(PolicySource source) throws PolicyFaultException;
}
