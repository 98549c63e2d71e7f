package io.lifeboat.console.application.command;

import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.model.Algorithm;
import io.lifeboat.cluster.model.Hosting;

/** The user's settings for a new cluster. All other settings stay as they are. */
public record NewClusterSettings(Algorithm algorithm, int nodes, boolean processes) {
  /** The configuration of the new cluster, with a temporary directory. */
  public ClusterConfig applyTo(ClusterConfig before) {
    Hosting separate = before.hosting().hosts().isEmpty() ? Hosting.PROCESSES : before.hosting();
    return before
        .withAlgorithm(algorithm)
        .withHosting(processes ? separate : Hosting.THREADS)
        .withSize(nodes)
        .withDataDirectory(null);
  }
}
