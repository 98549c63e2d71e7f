package io.lifeboat.console.application.command;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.model.EngineKind;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.ToleranceLevel;
import io.lifeboat.console.application.text.Text;
import java.util.Optional;

/** The user's settings for a new cluster. All other settings stay as they are. */
public record NewClusterSettings(
    EngineKind engine, int nodes, boolean processes, int electionTimeoutMs) {

  /** The configuration of the new cluster, with a temporary directory. */
  public ClusterConfig applyTo(ClusterConfig before) {
    Hosting separate = before.hosting().hosts().isEmpty() ? Hosting.PROCESSES : before.hosting();
    int heartbeatMs =
        electionTimeoutMs == before.electionTimeoutMs()
            ? before.heartbeatMs()
            : electionTimeoutMs / ClusterConfig.HEARTBEATS_PER_TIMEOUT;
    return (NotOffered.offers(engine, before.tolerance())
            ? before
            : before.withTolerance(ToleranceLevel.MEDIUM))
        .withEngine(engine)
        .withHosting(processes && !engine.isExternal() ? separate : Hosting.THREADS)
        .withSize(nodes)
        .withTimeouts(electionTimeoutMs, heartbeatMs)
        .withDataDirectory(null);
  }

  /** Why this engine cannot be chosen on this machine; empty when it can. */
  public static Optional<Text> unavailableReason(EngineKind engine) {
    return ScenarioCompatibility.findProblem(ClusterConfig.defaults(0).withEngine(engine));
  }
}
