package io.lifeboat.console.cli.policy;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.PolicyLanguage;
import io.lifeboat.cluster.model.PolicySource;
import io.lifeboat.cluster.scenario.Scenario;
import io.lifeboat.console.application.policy.ShippedPolicies;
import io.lifeboat.console.cli.common.UserMistakeException;
import org.jspecify.annotations.Nullable;

/** Chooses the policy of a cluster. */
public final class ToleranceOptions {
  private ToleranceOptions() {}

  /** The requested policy, or the console's default. */
  public static PolicySource policy(@Nullable String asked) throws UserMistakeException {
    return asked == null ? first() : PolicyCheckCommand.source(asked);
  }

  private static PolicySource first() {
    return ShippedPolicies.source(ShippedPolicies.NAMES.getFirst(), PolicyLanguage.LUA);
  }

  /** The scenario's cluster, with the policy that it names. */
  public static ClusterConfig config(Scenario scenario, long seed) throws UserMistakeException {
    String policy = scenario.policy();
    return scenario
        .config(seed)
        .withPolicy(policy == null ? null : PolicyCheckCommand.source(policy));
  }

  /** The scenario's cluster, with the console's default policy if it names none. */
  public static ClusterConfig compared(Scenario scenario, long seed) throws UserMistakeException {
    ClusterConfig config = config(scenario, seed);
    return config.policy() == null ? config.withPolicy(first()) : config;
  }
}
