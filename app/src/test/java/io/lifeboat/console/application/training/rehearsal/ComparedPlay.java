package io.lifeboat.console.application.training.rehearsal;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.Actor;
import io.lifeboat.cluster.command.Command;
import io.lifeboat.cluster.command.LogbookCommand;
import io.lifeboat.cluster.runtime.EmbeddedCluster;
import io.lifeboat.cluster.scenario.BadScenarioException;
import io.lifeboat.console.Poller;
import io.lifeboat.console.application.text.Language;
import io.lifeboat.console.application.text.Messages;
import io.lifeboat.console.application.training.TrainingClusters;
import io.lifeboat.console.application.training.drill.debrief.Debrief;
import io.lifeboat.console.application.training.drill.debrief.DrillFormatter;
import io.lifeboat.console.application.training.drill.debrief.Lesson;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.Malfunction;
import io.lifeboat.console.application.training.drill.play.DrillSession;
import io.lifeboat.console.application.training.drill.score.DrillReducer.DrillProgress;
import io.lifeboat.console.application.training.drill.score.DrillScore;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A drill that a scripted trainee plays in simulated time, judged next to its reference plays. The
 * trainee acknowledges alarms and names the cause, follows a cure, and gives further commands.
 *
 * @param extras by their time on the drill's clock, in milliseconds
 */
public record ComparedPlay(
    Drill drill, long seed, List<CureStep> cure, long reactionMs, SortedMap<Long, Command> extras) {
  /** The trainee finishes this long after the last step, rather than wait for the time limits. */
  private static final long PATIENCE_MS = 75_000;

  /** The drill's own cure, without delay. */
  public static ComparedPlay of(Drill drill, long seed, SortedMap<Long, Command> extras)
      throws BadScenarioException {
    return new ComparedPlay(
        drill, seed, CureParser.parse(drill.id(), drill).orElseThrow(), 0, extras);
  }

  public Debrief play() {
    return play(_ -> {});
  }

  /**
   * Plays the drill to its result.
   *
   * @param observer gets the clusters of the good play, the trainee and the play without action, in
   *     this order, before they start
   */
  public Debrief play(Consumer<Cluster> observer) {
    return tryPlay(observer).orElseThrow(() -> new AssertionError("the fault could not be caused"));
  }

  /**
   * Like {@link #play(Consumer)}; empty if the trainee has kept the drill's fault from happening.
   */
  public Optional<Debrief> tryPlay(Consumer<Cluster> observer) {
    Function<ClusterConfig, Cluster> clusters =
        config -> {
          Cluster cluster = new EmbeddedCluster(config);
          observer.accept(cluster);
          return cluster;
        };
    try (ExecutorService thread = Executors.newSingleThreadExecutor();
        // The trainee's clock stands still meanwhile, so that the play repeats exactly.
        ReferencePlayer references =
            ReferencePlayer.start(
                    drill, seed, clusters, task -> CompletableFuture.runAsync(task, thread).join())
                .orElseThrow();
        Cluster cluster = clusters.apply(TrainingClusters.config(drill, seed));
        DrillSession session = DrillSession.unattended(cluster, drill, seed)) {
      session.compareWith(references);
      work(cluster, session);
      // The cluster records the reference plays and the final score.
      cluster.environment().spend(Duration.ofSeconds(1));
      return session.status().end() == LogbookCommand.DrillEnd.NO_FAULT
          ? Optional.empty()
          : Optional.of(
              session.debrief().orElseThrow(() -> new AssertionError(session.status().obstacle())));
    }
  }

  private void work(Cluster cluster, DrillSession session) {
    CureRunner runner = new CureRunner(cluster, drill, seed, cure, reactionMs);
    RoutineResponder responder = new RoutineResponder(cluster, session, reactionMs);
    NavigableMap<Long, Command> left = new TreeMap<>(extras);
    cluster.subscribe(runner);
    TrainingClusters.start(cluster);
    new Poller(
            cluster.environment(),
            Duration.ofMillis(drill.limits().timeMs()).plusMinutes(3),
            Duration.ofMillis(100))
        .until(
            "the result of the drill",
            () -> {
              DrillProgress progress = session.reducer().progress();
              if (progress != null && progress.end() == null) {
                long nowMs = PlayTime.nowMs(progress);
                runner.act(progress);
                responder.act(progress, session.reducer().traineeState(), runner.isBusy());
                if (!left.isEmpty() && left.firstKey() <= nowMs) {
                  cluster.submit(left.pollFirstEntry().getValue(), Actor.OPERATOR);
                }
                if (left.isEmpty()
                    && session.hasInjectedAll()
                    && nowMs > lastStepMs(runner) + PATIENCE_MS) {
                  session.giveUp();
                }
              }
              return session.status().phase().hasEnded();
            });
  }

  private long lastStepMs(CureRunner runner) {
    return Stream.of(
            runner.results().stream().flatMap(step -> Stream.ofNullable(step.atMs())),
            cure.stream().flatMap(step -> Stream.ofNullable(step.atMs())),
            drill.selectMalfunctions(seed).stream().map(Malfunction::atMs),
            extras.keySet().stream())
        .flatMap(times -> times)
        .reduce(0L, Math::max);
  }

  /** The verdict with its reasons, for the message of a failed test. */
  public static String describe(Debrief debrief) {
    return Stream.of(
            Stream.of(DrillFormatter.outcome(debrief.score())),
            debrief.score().lines().stream()
                .filter(line -> line.points() < line.of())
                .map(DrillScore.Line::why),
            Lesson.of(debrief).reversed().stream()
                .skip(1)
                .map(lesson -> lesson.words().apply(Language.ENGLISH)))
        .flatMap(lines -> lines)
        .map(Messages.strict(Language.ENGLISH)::format)
        .collect(Collectors.joining(" | "));
  }
}
