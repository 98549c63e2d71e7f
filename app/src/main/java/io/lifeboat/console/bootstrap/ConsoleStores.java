package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.console.application.state.reducer.ConsoleStore;
import io.lifeboat.console.application.training.drill.trainee.TraineeCluster;
import io.lifeboat.console.application.training.join.JoinedExercise;

/** Chooses the store that fits a cluster's user. It needs no JavaFX. */
public final class ConsoleStores {
  private ConsoleStores() {}

  /** Follows the state of a cluster that has not started yet. */
  public static ConsoleStore of(Cluster cluster) {
    return isTraineeCluster(cluster) ? ConsoleStore.ofTrainee(cluster) : ConsoleStore.of(cluster);
  }

  static boolean isTraineeCluster(Cluster cluster) {
    return cluster instanceof TraineeCluster || cluster instanceof JoinedExercise;
  }
}
