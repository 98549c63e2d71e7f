package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Plays a drill without a trainee, on the calling thread. Each play has a new cluster. */
public final class Rehearsal {

  private final Drill drill;
  private final ClusterConfig config;
  private final Function<ClusterConfig, ? extends Cluster> clusters;
  private final LongConsumer progress;

  /**
   * Starts nothing yet.
   *
   * @param progress receives the time on the drill's clock in milliseconds
   */
  public Rehearsal(
      Drill drill,
      ClusterConfig config,
      Function<ClusterConfig, ? extends Cluster> clusters,
      LongConsumer progress) {
    this.drill = drill;
    this.config = config.withAccess(drill.initialCluster().config(config.seed()).access());
    this.clusters = clusters;
    this.progress = progress;
  }

  public Play doNothing() throws InterruptedException {
    return play(
        null,
        (now, _) -> now.end() == null ? CertainFailure.ofDoingNothing(now) : Optional.empty());
  }

  public Play apply(List<CureStep> cure) throws InterruptedException {
    return play(cure, CertainFailure::ofCure);
  }

  private Play play(
      @Nullable List<CureStep> cure,
      BiFunction<DrillProgress, List<StepResult>, Optional<Text>> failure)
      throws InterruptedException {
    try (UnattendedPlay play = new UnattendedPlay(clusters.apply(config), drill, cure, 0)) {
      Optional<Play> result = Optional.empty();
      while (result.isEmpty()) {
        result = play.advance(failure);
        progress.accept(play.elapsedMs());
      }
      return result.get();
    }
  }
}
