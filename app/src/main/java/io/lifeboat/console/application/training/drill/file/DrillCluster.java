package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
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

  /** Why this machine cannot cause a fault of the drill; empty if it can cause all. */
  public static Optional<Text> unavailableFault(Drill drill, long seed) {
    CommandSupport engine = CommandSupport.of(drill.initialCluster().engine());
    return drill.selectMalfunctions(seed).stream()
        .flatMap(each -> each.steps().stream())
        .filter(step -> step.expect() == Step.Expectation.OK)
        .flatMap(step -> step.action().sampleCommand().flatMap(engine::unavailableReason).stream())
        .findFirst()
        .map(reason -> Text.of(CommandMsg.NOT_AVAILABLE, Phrases.toText(reason.of())));
  }
}
