package io.lifeboat.cluster.degradation.script;

import io.lifeboat.cluster.degradation.policy.Policy;
import io.lifeboat.cluster.degradation.policy.PolicyEngine;
import io.lifeboat.cluster.degradation.policy.PolicyFaultException;
import io.lifeboat.cluster.model.PolicyFault;
import io.lifeboat.cluster.model.PolicySource;
import java.util.List;

/** Policies in Lua, run by LuaJ (Lua 5.2), each in its own sandbox. */
final class LuaEngine implements PolicyEngine {
  @Override
  public List<PolicyFault> check(PolicySource source) {
    try (Policy policy = load(source)) {
      return DryRun.findFaults(policy);
    } catch (PolicyFaultException e) {
      return List.of(e.fault());
    }
  }

  @Override
  public Policy load(PolicySource source) throws PolicyFaultException {
    SourceRules.check(source);
    return LuaPolicy.of(source);
  }
}
