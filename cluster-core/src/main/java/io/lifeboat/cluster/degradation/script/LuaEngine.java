package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.degradation.policy.PolicyReview;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.List;

/** Policies in Lua, run by LuaJ (Lua 5.2), each in its own sandbox. */
final class LuaEngine implements PolicyEngine {
  @Override
  public List<PolicyFault> check(PolicySource source) {
    return review(source).faults();
  }

  @Override
  public PolicyReview review(PolicySource source) {
    LuaDeviations deviations = new LuaDeviations();
    try (Policy policy = LuaPolicy.of(source, deviations)) {
      ReviewBuilder review = new ReviewBuilder(source, LuaUsages.find(source));
      DryRun.findFaults(policy).forEach(review::addFault);
      deviations.warnings(source).forEach(review::addWarning);
      return review.build();
    } catch (PolicyFaultException e) {
      return PolicyReview.of(source, e);
    }
  }

  @Override
  public Policy load(PolicySource source) throws PolicyFaultException {
    return LuaPolicy.of(source, LuaGuard.Observer.NONE);
  }
}
