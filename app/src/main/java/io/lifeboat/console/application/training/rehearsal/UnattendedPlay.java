package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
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
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A drill on a new cluster, without a trainee. It advances in steps, on the calling thread. */
final class UnattendedPlay implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(100);

  private final Cluster cluster;
  private final DrillSession session;
  private final CureRunner runner;
  private final @Nullable RoutineResponder responder;
  private final RefusedSteps refused = new RefusedSteps();
  private final AtomicLong latestMicros = new AtomicLong();

  /** Completes with the reason if the drill cannot go on. */
  private final CompletableFuture<Text> obstacle = new CompletableFuture<>();

  private long lagMs;
  private long elapsedMs;

  /**
   * Starts the cluster, and closes it at the end.
   *
   * @param cure null to do nothing
   * @param reactionMs how long the operator takes for each step, and for the diagnosis
   */
  UnattendedPlay(Cluster cluster, Drill drill, @Nullable List<CureStep> cure, long reactionMs) {
    long seed = cluster.config().seed();
    this.cluster = cluster;
    session = DrillSession.unattended(cluster, drill, seed);
    runner = new CureRunner(cluster, drill, seed, cure == null ? List.of() : cure, reactionMs);
    responder = cure == null ? null : new RoutineResponder(cluster, session, reactionMs);
    cluster.subscribe(record -> latestMicros.set(record.atMicros()));
    cluster.subscribe(runner);
    cluster.subscribe(refused);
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
  }

  /** The time on the drill's clock. */
  long elapsedMs() {
    return elapsedMs;
  }

  /** Has the cluster judged as it is. */
  void finish() {
    session.giveUp();
  }

  /**
   * Lets a moment pass.
   *
   * @param failure finds a reason to stop before the drill's end
   * @return empty while the play goes on
   */
  Optional<Play> advance(BiFunction<DrillProgress, List<StepResult>, Optional<Text>> failure)
      throws InterruptedException {
    // Read before the wait, so that the drill has had time for this fact.
    long reportedMicros = latestMicros.get();
    boolean isObstructed = cluster.environment().await(obstacle, TICK);
    DrillReducer reducer = session.reducer();
    DrillProgress progress = reducer.progress();
    if (isObstructed) {
      return Optional.of(explain(reducer));
    }
    if (progress == null || progress.isVoid()) {
      return Optional.empty();
    }
    lagMs = Math.max(lagMs, (reportedMicros - progress.time().nowMicros()) / 1_000);
    elapsedMs = PlayTime.nowMs(progress);
    if (responder != null) {
      runner.act(progress);
      responder.act(progress, reducer.traineeState(), runner.isBusy());
    }
    Text cutShort = failure.apply(progress, runner.results()).orElse(null);
    return cutShort == null && progress.end() == null
        ? Optional.empty()
        : Optional.of(new Play.Scored(reducer, progress, runner.results(), cutShort, lagMs));
  }

  private Play explain(DrillReducer reducer) {
    List<Text> reasons = new ArrayList<>(List.of(obstacle.resultNow()));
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

  @Override
  public void close() {
    try (cluster) {
      session.close();
    }
  }
}
