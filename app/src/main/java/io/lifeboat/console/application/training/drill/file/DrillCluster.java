package io.lifeboat.console.application.training.drill.file;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.CommandSupport;
import io.lifeboat.cluster.command.NemesisCommand;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.scenario.Step;
import io.lifeboat.console.application.policy.BuiltInPolicies;
import io.lifeboat.console.application.text.CommandMsg;
import io.lifeboat.console.application.text.DeploymentMsg;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Creates the configuration of a drill's cluster. */
public final class DrillCluster {
  private static final int SEEDS_TRIED = 100;

  private DrillCluster() {}

  /** The configuration with a temporary directory; empty when its policy is not a built-in one. */
  public static Optional<ClusterConfig> config(Drill drill, long seed) {
    ClusterConfig config = drill.initialCluster().config(seed);
    String policy = drill.initialCluster().policy();
    return policy == null
        ? Optional.of(config)
        : BuiltInPolicies.find(policy).map(config::withPolicy);
  }

  /** What this machine lacks for the drill with this seed; empty if it can be played. */
  public static Optional<Text> findObstacle(Drill drill, long seed) {
    return missingProgram(drill).or(() -> unavailableFault(drill, seed));
  }

  /** Why the engine cannot run on this machine, and what to do; empty if it can. It may block. */
  public static Optional<Text> missingEngine(EngineKind engine) {
    return CommandSupport.of(engine)
        .unavailableReason()
        .map(reason -> Text.of(CommandMsg.NOT_AVAILABLE, Phrases.toText(reason)));
  }

  /** An upgrade needs a second program, with any seed. */
  public static Optional<Text> missingProgram(Drill drill) {
    return drill.plans(Change.UPGRADE)
        ? CommandSupport.of(drill.initialCluster().engine())
            .upgradeObstacle()
            .map(reason -> Text.of(DeploymentMsg.PLAIN, Phrases.toText(reason)).capitalised())
        : Optional.empty();
  }

  /** The first seed from {@code first} on whose faults this machine can cause, if there is one. */
  public static long runnableSeed(Drill drill, long first) {
    return firstSeed(first, seed -> unavailableFault(drill, seed).isEmpty());
  }

  /** The first seed from {@code first} on that runs on every system, as a class needs it. */
  public static long portableSeed(Drill drill, long first) {
    return firstSeed(
        first,
        seed ->
            drill.selectMalfunctions(seed).stream()
                .noneMatch(each -> each.hasCommand(NemesisCommand.DeleteWal.class)));
  }

  private static long firstSeed(long first, LongPredicate suits) {
    return LongStream.range(first, first + SEEDS_TRIED).filter(suits).findFirst().orElse(first);
  }

  private static Optional<Text> unavailableFault(Drill drill, long seed) {
    CommandSupport engine = CommandSupport.of(drill.initialCluster().engine());
    return drill.selectMalfunctions(seed).stream()
        .flatMap(each -> each.steps().stream())
        .filter(step -> step.expect() == Step.Expectation.OK)
        .flatMap(step -> step.action().sampleCommand().flatMap(engine::unavailableReason).stream())
        .findFirst()
        .map(reason -> Text.of(CommandMsg.NOT_AVAILABLE, Phrases.toText(reason.of())));
  }
}
