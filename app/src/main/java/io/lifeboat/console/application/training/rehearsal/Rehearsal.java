package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.concurrent.Futures;
import io.lifeboat.cluster.text.Phrase;
import io.lifeboat.console.application.text.Phrases;
import io.lifeboat.console.application.text.RehearsalMsg;
import io.lifeboat.console.application.text.Text;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.DrillReducer;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Plays a drill without a trainee, on the calling thread. Each play has a new cluster. */
public final class Rehearsal {
  private static final Duration TICK = Duration.ofMillis(100);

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
    return play(List.of(), true);
  }

  public Play apply(List<CureStep> cure) throws InterruptedException {
    return play(cure, false);
  }

  private Play play(List<CureStep> cure, boolean isIdle) throws InterruptedException {
    try (Cluster cluster = clusters.apply(config);
        DrillSession session = DrillSession.of(cluster, drill, config.seed())) {
      CureRunner runner = new CureRunner(cluster, drill, config.seed(), cure);
      RoutineResponder responder = new RoutineResponder(cluster, session);
      RefusedSteps refused = new RefusedSteps();
      AtomicLong latestMicros = new AtomicLong();
      long lagMs = 0;
      cluster.subscribe(record -> latestMicros.set(record.atMicros()));
      cluster.subscribe(runner);
      cluster.subscribe(refused);
      CompletableFuture<Text> obstacle = start(cluster, session);
      while (true) {
        // Read before the wait, so that the drill has had time for this fact.
        long reportedMicros = latestMicros.get();
        boolean isObstructed = cluster.environment().await(obstacle, TICK);
        DrillReducer reducer = session.reducer();
        DrillProgress drillProgress = reducer.progress();
        if (isObstructed) {
          return explain(obstacle.resultNow(), refused, reducer);
        }
        if (drillProgress == null || drillProgress.isVoid()) {
          continue;
        }
        lagMs = Math.max(lagMs, (reportedMicros - drillProgress.time().nowMicros()) / 1_000);
        progress.accept(PlayTime.nowMs(drillProgress));
        Optional<Text> failure;
        if (isIdle) {
          failure =
              drillProgress.end() == null
                  ? CertainFailure.ofDoingNothing(drillProgress)
                  : Optional.empty();
        } else {
          runner.act(drillProgress);
          responder.act(drillProgress, reducer.traineeState(), runner.isBusy());
          failure = CertainFailure.ofCure(drillProgress, runner.results());
        }
        if (failure.isPresent() || drillProgress.end() != null) {
          return new Play.Scored(
              reducer, drillProgress, runner.results(), failure.orElse(null), lagMs);
        }
      }
    }
  }

  /** The result completes with the reason if the drill cannot go on. */
  private static CompletableFuture<Text> start(Cluster cluster, DrillSession session) {
    CompletableFuture<Text> obstacle = new CompletableFuture<>();
    session.setOnChange(
        () -> Optional.ofNullable(session.status().obstacle()).ifPresent(obstacle::complete));
    cluster
        .start()
        .whenComplete((_, error) -> {
          if (error != null) {
            Throwable cause = Futures.unwrap(error);
            obstacle.complete(Text.of(RehearsalMsg.NOT_STARTED, Phrases.toText(Phrase.of(cause))));
          }
        });
    return obstacle;
  }

  private static Play explain(Text obstacle, RefusedSteps refused, DrillReducer reducer) {
    List<Text> reasons = new ArrayList<>(List.of(obstacle));
    reasons.addAll(refused.all());
    DrillProgress progress = reducer.progress();
    if (progress == null) {
      reducer.actualState().alarms().active().stream()
          .filter(line -> line.clearedMicros() == null)
          .forEach(line -> reasons.add(Text.of(RehearsalMsg.STILL_ACTIVE, line.key().kind().id())));
    } else {
      reasons.addAll(PlayFormatter.alarms(reducer, progress));
    }
    return new Play.Unscored(reasons);
  }
}
