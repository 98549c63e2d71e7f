package io.lifeboat.console.application.command;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.Placement;
import io.lifeboat.cluster.model.SystemDescription;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.application.state.DeploymentState;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/**
 * The user's settings for a new cluster. All other settings stay as they are.
 *
 * @param encrypted whether it has the tolerance level High
 */
public record NewClusterSettings(
    EngineKind engine,
    int nodes,
    boolean processes,
    boolean encrypted,
    int electionTimeoutMs,
    SystemDescription system) {

  /** The settings of the running cluster, with processes if it has them or they are wanted. */
  public static NewClusterSettings of(ConsoleState state, boolean wantsProcesses) {
    EngineKind engine = state.run().engine();
    DeploymentState deployment = state.run().deployment();
    return new NewClusterSettings(
        engine,
        state.members().voters().size(),
        wantsProcesses || (deployment.placement() != Placement.THREADS && !engine.isExternal()),
        state.degradation().tolerance() == ToleranceLevel.HIGH,
        state.electionTimeoutMs(),
        systemOf(state));
  }

  /** The sites keep the members that they have now, unless that leaves one of them empty. */
  private static SystemDescription systemOf(ConsoleState state) {
    return state.system().hasSites()
            && SystemDraft.of(state.system(), state.members().voters()).check()
                instanceof SystemDraft.Result.Valid(SystemDescription system)
        ? system
        : state.system().asAtStart();
  }

  /** The configuration of the new cluster, with a temporary directory. */
  public ClusterConfig applyTo(ClusterConfig before) {
    Hosting separate = before.hosting().hosts().isEmpty() ? Hosting.PROCESSES : before.hosting();
    return temporary(withTolerance(before))
        .withEngine(engine)
        .withHosting(processes && !engine.isExternal() ? separate : Hosting.THREADS)
        .withSystem(system)
        .withSize(nodes)
        .withTimeouts(electionTimeoutMs, heartbeatMs(before));
  }

  private int heartbeatMs(ClusterConfig before) {
    if (electionTimeoutMs == before.electionTimeoutMs()) {
      return before.heartbeatMs();
    }
    return electionTimeoutMs == ClusterConfig.electionTimeoutMsFor(system)
        ? ClusterConfig.heartbeatMsFor(system)
        : electionTimeoutMs / ClusterConfig.HEARTBEATS_PER_TIMEOUT;
  }

  /** A cluster like this one in a temporary directory, without the flushes of a kept one. */
  public static ClusterConfig temporary(ClusterConfig config) {
    return config.dataDirectory() == null
        ? config
        : config.withDataDirectory(null).withFlushOnCommit(false);
  }

  private ClusterConfig withTolerance(ClusterConfig before) {
    ToleranceLevel level = before.tolerance();
    if (encrypted) {
      return level == ToleranceLevel.HIGH ? before : before.withTolerance(ToleranceLevel.HIGH);
    }
    return level != ToleranceLevel.HIGH ? before : before.withTolerance(ToleranceLevel.MEDIUM);
  }

  /** Why this engine cannot be chosen on this machine; empty when it can. */
  public static Optional<Text> unavailableReason(EngineKind engine) {
    return ScenarioCompatibility.findProblem(ClusterConfig.defaults(0).withEngine(engine));
  }
}
