package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.RequestClass;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs a policy with every class in every sample, and collects the faults. */
final class DryRun {
  private static final int MAX_FAULTS = 20;

  /**
   * Ends the run of a script that stays just below the limit of each decision. One sample is taken
   * for each decision, so more than 30 of them must be slow.
   */
  static final TimeLimit MAX_TIME = TimeLimit.of(3_000, 100);

  private DryRun() {}

  /**
   * The distinct faults, ordered by line. The search stops at the first fault that exceeded a
   * limit.
   */
  static List<PolicyFault> findFaults(Policy policy) {
    return findFaults(policy, TimeMeter.of(Thread.currentThread(), MAX_TIME));
  }

  /**
   * @param spent a measurement that has just started
   */
  static List<PolicyFault> findFaults(Policy policy, TimeMeter spent) {
    Set<PolicyFault> faults = new LinkedHashSet<>();
    for (SampleHealth sample : SampleHealth.values()) {
      for (RequestClass request : RequestClass.values()) {
        try {
          policy.decide(request, sample.health());
        } catch (PolicyFaultException e) {
          faults.add(e.fault());
          if (isFatal(e.fault().kind()) || faults.size() >= MAX_FAULTS) {
            return sortByLine(faults);
          }
        }
        Optional<String> excess = spent.exceededLimit();
        if (excess.isPresent()) {
          faults.add(
              PolicyFault.of(
                  policy.source(),
                  0,
                  PolicyFault.Kind.TIME,
                  "a dry run of all samples took " + excess.get()));
          return sortByLine(faults);
        }
      }
    }
    return sortByLine(faults);
  }

  private static boolean isFatal(PolicyFault.Kind kind) {
    return kind.isBudget() || kind == PolicyFault.Kind.ENGINE;
  }

  private static List<PolicyFault> sortByLine(Set<PolicyFault> faults) {
    return faults.stream().sorted(Comparator.comparingInt(PolicyFault::line)).toList();
  }
}
