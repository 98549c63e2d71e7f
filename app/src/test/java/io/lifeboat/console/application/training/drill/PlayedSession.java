package io.lifeboat.console.application.training.drill;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import java.util.function.LongSupplier;

/** Opens drills on a clock of the test's own. */
public final class PlayedSession {
  private PlayedSession() {}

  public static DrillSession of(Cluster cluster, Drill drill, long seed, LongSupplier nanoTime) {
    return DrillSession.of(cluster, drill, seed, nanoTime, false);
  }

  public static DrillSession withBriefing(
      Cluster cluster, Drill drill, long seed, LongSupplier nanoTime) {
    return DrillSession.of(cluster, drill, seed, nanoTime, true);
  }
}
