package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import java.util.Optional;

/** Creates the configuration of a drill's cluster. */
public final class DrillCluster {
  private DrillCluster() {}

  /** The configuration with a temporary directory; empty when its policy is not a built-in one. */
  public static Optional<ClusterConfig> config(Drill drill, long seed) {
    ClusterConfig config = drill.initialCluster().config(seed);
    String policy = drill.initialCluster().policy();
    return policy == null
        ? Optional.of(config)
        : BuiltInPolicies.find(policy).map(config::withPolicy);
  }
}
