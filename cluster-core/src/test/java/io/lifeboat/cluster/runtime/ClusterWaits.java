package io.lifeboat.cluster.runtime;

import io.lifeboat.cluster.Cluster;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Waits on a cluster's clock, real or simulated. */
public final class ClusterWaits {
  public static final Duration LIMIT = Duration.ofMinutes(1);

  private ClusterWaits() {}

  public static void pause(Cluster cluster, long ms) throws InterruptedException {
    cluster.environment().sleep(Duration.ofMillis(ms));
  }

  public static <T> T await(Cluster cluster, CompletionStage<T> stage)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!cluster.environment().await(stage, LIMIT)) {
      throw new TimeoutException();
    }
    return stage.toCompletableFuture().get();
  }
}
