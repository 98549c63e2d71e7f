package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.degradation.policy.PolicyTable;
import io.lifeboat.cluster.degradation.policy.SampleHealth;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.List;
import org.graalvm.polyglot.Value;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Policies in Python 3, run by GraalPy. A gate checks the source, and a watchdog limits the run.
 */
record PythonEngine(PythonRuntime runtime) implements PolicyEngine {
  private static final Logger log = LoggerFactory.getLogger(PythonEngine.class);

  @Override
  public List<PolicyFault> check(PolicySource source) {
    return review(source).faults();
  }

  @Override
  public PolicyReview review(PolicySource source) {
    try {
      SourceRules.check(source);
      runtime.requireNotQuarantined(source);
      PythonHost host = runtime.checkerHost(source);
      PythonHost.OpenResult opened = open(source, host);
      ReviewBuilder review = new ReviewBuilder(source, findUsages(source, host));
      opened.faults().forEach(review::addError);
      Value decide = opened.decide();
      if (decide != null) {
        try (PythonPolicy policy = new PythonPolicy(source, runtime, host, decide, false)) {
          DryRun.findFaults(policy).forEach(review::addFault);
        }
      }
      return review.build();
    } catch (PolicyFaultException e) {
      return PolicyReview.of(source, e);
    }
  }

  @Override
  public Policy load(PolicySource source) throws PolicyFaultException {
    SourceRules.check(source);
    runtime.requireNotQuarantined(source);
    PythonHost host = runtime.newHost(source, source.name());
    try {
      PythonHost.OpenResult opened = open(source, host);
      Value decide = opened.decide();
      if (decide == null) {
        throw new PolicyFaultException(opened.faults().getFirst().fault());
      }
      PythonPolicy policy = new PythonPolicy(source, runtime, host, decide, true);
      warmUp(policy);
      return policy;
    } catch (PolicyFaultException e) {
      host.close();
      throw e;
    }
  }

  private PythonHost.OpenResult open(PolicySource source, PythonHost host)
      throws PolicyFaultException {
    try {
      return host.open(source);
    } finally {
      if (host.isAbandoned()) {
        runtime.quarantine(source);
      }
    }
  }

  /** A search for warnings that exceeds its budget must not refuse the policy. */
  private static List<Usage> findUsages(PolicySource source, PythonHost host) {
    try {
      return host.findUsages(source);
    } catch (PolicyFaultException e) {
      log.debug("No warnings for {}", source.name(), e);
      return List.of();
    }
  }

  /** The first calls are slow, so they are made here, before the limit of a decision applies. */
  private static void warmUp(PythonPolicy policy) throws PolicyFaultException {
    for (SampleHealth sample : SampleHealth.values()) {
      PolicyTable.of(policy, sample.health());
    }
    policy.markWarmedUp();
  }
}
