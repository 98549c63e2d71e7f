package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.cli.common.UserErrorException;
import org.jspecify.annotations.Nullable;

/** Chooses the policy of a cluster. */
public final class ToleranceOptions {
  private ToleranceOptions() {}

  /** The requested policy, or the console's default. */
  public static PolicySource policy(@Nullable String requested) throws UserErrorException {
    return requested == null ? defaultPolicy() : PolicyCheck.source(requested);
  }

  private static PolicySource defaultPolicy() {
    return BuiltInPolicies.source(BuiltInPolicies.NAMES.getFirst(), PolicyLanguage.LUA);
  }

  /** The scenario's cluster, with the policy that it names. */
  public static ClusterConfig config(Scenario scenario, long seed) throws UserErrorException {
    String policy = scenario.policy();
    return scenario.config(seed).withPolicy(policy == null ? null : PolicyCheck.source(policy));
  }

  /** The scenario's cluster, with the console's default policy if it names none. */
  public static ClusterConfig comparisonConfig(Scenario scenario, long seed)
      throws UserErrorException {
    ClusterConfig config = config(scenario, seed);
    return config.policy() == null ? config.withPolicy(defaultPolicy()) : config;
  }
}
