package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.checker.Verdict;
import io.lifeboat.cluster.command.LogbookCommand.ReferencePlays;
import io.lifeboat.cluster.command.PlayOutcome;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.model.TimeMode;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.drill.play.ReferenceSource;
import io.lifeboat.console.application.training.drill.score.PlayOutcomes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plays a drill in simulated time with its cure, and without any action. The play without action
 * lasts as long as the longer of the other two, and keeps pace with the trainee, which spreads its
 * work over the drill.
 */
public final class ReferencePlayer implements ReferenceSource, AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ReferencePlayer.class);

  /** The time that a practised person needs to read a task and give a command. */
  public static final long REACTION_MS = 6_000;

  private static final long STRIDE_MS = 1_000;

  /** For the estimate of the progress, until the length of the good play is known. */
  private static final long USUAL_PLAY_MS = 90_000;

  private final Drill drill;
  private final List<CureStep> cure;
  private final Supplier<Cluster> clusters;
  private final Executor thread;
  private final AtomicBoolean isFollowing = new AtomicBoolean();

  private volatile boolean isClosed;
  private volatile long traineeMs;
  private volatile long goodMs;
  private volatile long idleMs;
  private volatile @Nullable PlayOutcome good;

  // Used on the player's thread
  private @Nullable UnattendedPlay idle;
  private @Nullable Play idleResult;

  private ReferencePlayer(
      Drill drill, List<CureStep> cure, Supplier<Cluster> clusters, Executor thread) {
    this.drill = drill;
    this.cure = cure;
    this.clusters = clusters;
    this.thread = thread;
  }

  /**
   * Starts the good play. Empty for an external engine or the trainee's own program, and for a
   * drill without a cure.
   *
   * @param thread runs all work in order, on one thread
   */
  public static Optional<ReferencePlayer> start(
      Drill drill, long seed, Function<ClusterConfig, Cluster> clusters, Executor thread) {
    Optional<ClusterConfig> config =
        DrillCluster.config(drill, seed)
            .filter(_ -> !drill.needsTerminal() && !drill.waitsForProgram())
            .map(real -> real.withHosting(Hosting.THREADS).withTime(TimeMode.SIMULATED));
    Optional<ReferencePlayer> player =
        config
            .flatMap(_ -> cureOf(drill))
            .map(cure ->
                new ReferencePlayer(
                    drill, cure, () -> clusters.apply(config.orElseThrow()), thread));
    player.ifPresent(started -> started.submit(started::playCure));
    return player;
  }

  private static Optional<List<CureStep>> cureOf(Drill drill) {
    try {
      return CureParser.parse(drill.id(), drill);
    } catch (BadScenarioException e) {
      log.warn("The cure of {} cannot be read: {}", drill.id(), e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public void follow(long elapsedMs) {
    if (elapsedMs >= traineeMs + STRIDE_MS && isFollowing.compareAndSet(false, true)) {
      traineeMs = elapsedMs;
      submit(() -> playIdleUntil(elapsedMs)).thenRun(() -> isFollowing.set(false));
    }
  }

  @Override
  public CompletableFuture<Optional<ReferencePlays>> finish(long elapsedMs) {
    traineeMs = elapsedMs;
    return submit(this::finishIdle)
        .thenApplyAsync(
            _ ->
                good != null && idleResult instanceof Play.Scored nothing
                    ? Optional.of(new ReferencePlays(PlayOutcomes.of(nothing.progress()), good))
                    : Optional.empty(),
            thread);
  }

  @Override
  public int percentDone() {
    long goodLength = good == null ? Math.max(goodMs, USUAL_PLAY_MS) : goodMs;
    return (int) (100 * (goodMs + idleMs) / (1 + goodLength + Math.max(goodLength, traineeMs)));
  }

  private interface Work {
    void run() throws InterruptedException;
  }

  /** After a failure there are no reference plays, and the drill is judged without them. */
  private CompletableFuture<Void> submit(Work work) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            work.run();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            good = null;
          } catch (RuntimeException e) {
            log.warn("A reference play of {} failed", drill.id(), e);
            good = null;
          }
        },
        thread);
  }

  private void playCure() throws InterruptedException {
    try (UnattendedPlay play = new UnattendedPlay(clusters.get(), drill, cure, REACTION_MS)) {
      Optional<Play> result = Optional.empty();
      while (result.isEmpty() && !isClosed) {
        result = play.advance(CertainFailure::ofCure);
        goodMs = play.elapsedMs();
      }
      if (result.orElse(null) instanceof Play.Scored scored
          && scored.verdict(true) == Verdict.HOLDS) {
        good = PlayOutcomes.of(scored.progress());
      } else if (!isClosed) {
        log.warn("The cure of {} does not pass at a human pace, so it is no reference", drill.id());
      }
    }
  }

  private void playIdleUntil(long untilMs) throws InterruptedException {
    while (good != null && idleResult == null && idleMs < untilMs && !isClosed) {
      if (idle == null) {
        idle = new UnattendedPlay(clusters.get(), drill, null, 0);
      }
      idleResult = idle.advance((_, _) -> Optional.empty()).orElse(null);
      idleMs = idle.elapsedMs();
    }
  }

  private void finishIdle() throws InterruptedException {
    playIdleUntil(Math.max(traineeMs, goodMs));
    Optional.ofNullable(idle).ifPresent(UnattendedPlay::finish);
    playIdleUntil(Long.MAX_VALUE);
    closeIdle();
  }

  private void closeIdle() {
    Optional.ofNullable(idle).ifPresent(UnattendedPlay::close);
    idle = null;
  }

  /** Stops the plays soon. Their clusters are closed by the last task of the thread. */
  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      submit(this::closeIdle);
    }
  }
}
