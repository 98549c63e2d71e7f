package io.lifeboat.console.application.training;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.NotOffered;
import io.lifeboat.cluster.environment.Environment;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import java.time.Duration;

/** Configures and starts the clusters on which tests play. */
public final class TrainingClusters {
  private static final Duration START_LIMIT = Duration.ofSeconds(90);

  private TrainingClusters() {}

  /** Time is simulated, except on etcd and with node processes. */
  public static ClusterConfig config(Drill drill, long seed) {
    ClusterConfig config = DrillCluster.config(drill, seed).orElseThrow();
    boolean canSimulate =
        NotOffered.time(TimeMode.SIMULATED, config.engine(), config.hosting().placement(), false)
            .isEmpty();
    return config.withTime(canSimulate ? TimeMode.SIMULATED : TimeMode.REAL);
  }

  /** Returns when all nodes have joined. */
  public static void start(Cluster cluster) {
    Environment environment = cluster.environment();
    environment.join(environment.orTimeout(cluster.start().toCompletableFuture(), START_LIMIT));
  }
}
