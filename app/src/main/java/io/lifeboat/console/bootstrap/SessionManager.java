package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.Cluster;
import io.lifeboat.cluster.ClusterConfig;
import io.lifeboat.cluster.command.AccessRole;
import io.lifeboat.cluster.model.Hosting;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.command.BackgroundLoad;
import io.lifeboat.console.application.command.NewClusterSettings;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.training.demo.Demo;
import io.lifeboat.console.application.training.drill.file.Drill;
import io.lifeboat.console.application.training.drill.file.DrillCluster;
import io.lifeboat.console.application.training.instructor.ClusterCheckpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the console's sessions without starting them, and replaces one with another. The user's
 * own session goes on running while another one is in the window, so it comes back at once and
 * loses nothing. Replacing a session may take seconds.
 */
final class SessionManager {
  private static final Logger log = LoggerFactory.getLogger(SessionManager.class);

  private final ConsoleApplication.StartupOptions options;
  private final @Nullable Recordings recordings;

  /** The user's own session while another one is in the window. */
  private volatile @Nullable BackgroundSession setAside;

  /** Completes when the session that the user has last left is closed. */
  private CompletableFuture<Void> closing = CompletableFuture.completedFuture(null);

  /** The settings of the user's own cluster. */
  private volatile ClusterConfig ownConfig;

  private record BackgroundSession(Session session, BackgroundLoad load) {}

  /**
   * @param recordings where runs are recorded, or null to record nothing
   */
  SessionManager(ConsoleApplication.StartupOptions options, @Nullable Recordings recordings) {
    this.options = options;
    this.ownConfig = options.config();
    this.recordings = recordings;
  }

  Session createInitial() {
    Drill drill = options.drill();
    if (options.demo() != null) {
      return ofDemo(options.demo());
    }
    if (options.led()) {
      return ofExercise(drill, options.seed());
    }
    return drill == null ? ofUserCluster() : ofDrill(drill, options.seed());
  }

  /** An exercise on a new cluster. */
  Session ofExercise(@Nullable Drill drill, long seed) {
    try {
      return ofExercise(drill, seed, DataDirectory.createTemporary(), null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * An exercise on a copy of a checkpoint. The drill is included only if the cluster size matches.
   */
  Session ofExercise(
      @Nullable Drill drill, long seed, Path data, @Nullable ClusterCheckpoint from) {
    Drill fits =
        drill == null || from == null || from.size() == drill.initialCluster().nodes()
            ? drill
            : null;
    ClusterConfig config;
    if (from == null) {
      config = fits == null ? NewClusterSettings.temporary(ownConfig) : config(fits, seed);
    } else {
      ClusterConfig was = from.config(fits == null ? options.config().seed() : seed);
      config = fits == null ? was : was.withPolicy(config(fits, seed).policy());
    }
    boolean dropped = drill != null && fits == null;
    try {
      return Session.led(
          options.clusters(), forTrainee(config), recordings, fits, seed, data, from, dropped);
    } catch (RuntimeException e) {
      Session.deleteDirectory(data);
      throw e;
    }
  }

  private ClusterConfig config(Drill drill, long seed) {
    return DrillCluster.config(drill, seed)
        .map(this::forTrainee)
        .orElseThrow(
            () -> new IllegalArgumentException("no policy " + drill.initialCluster().policy()));
  }

  private Session ofUserCluster() {
    Cluster cluster = options.clusters().apply(ownConfig);
    SampleKeys.writeOnStart(cluster);
    return Session.of(cluster, recordings);
  }

  /** Replaces a session with a drill, an exercise or a demonstration. */
  synchronized Session replace(Session current, Supplier<Session> next) {
    closing.join();
    if (current.isUserCluster()) {
      current.closeTerminal();
      BackgroundLoad load =
          BackgroundLoad.limit(current.visibleCluster(), current.store().latest().faults());
      setAside = new BackgroundSession(current, load);
    } else {
      current.closeForSuccessor();
    }
    return next.get();
  }

  /** Replaces the user's own cluster with a new one. */
  synchronized Session replaceOwn(Session current, NewClusterSettings choice) {
    current.close();
    ownConfig = choice.applyTo(ownConfig);
    return ofUserCluster();
  }

  /** Returns to the user's own session, or creates one if none was set aside. */
  synchronized Session returnToOwn(Session current) {
    closing.join();
    BackgroundSession aside = setAside;
    if (aside == null) {
      current.close();
      return ofUserCluster();
    }
    setAside = null;
    if (!current.equals(aside.session())) {
      // A cluster with frozen nodes takes seconds to close, and the user need not wait for that.
      closing =
          CompletableFuture.runAsync(
                  current::close, task -> Thread.ofPlatform().name("session-close").start(task))
              .exceptionally(SessionManager::logCloseFailure);
    }
    aside.load().restore();
    return aside.session();
  }

  private static @Nullable Void logCloseFailure(Throwable error) {
    log.error("A session did not close gracefully", error);
    return null;
  }

  /** Whether the user's own cluster is running without a window. */
  boolean hasBackgroundSession() {
    return setAside != null;
  }

  /** Closes this session and all others. Safe to call twice. */
  synchronized void closeAll(Session current) {
    current.close();
    BackgroundSession aside = setAside;
    setAside = null;
    if (aside != null) {
      aside.session().close();
    }
    closing.join();
  }

  /** A booth is not recorded, because its runs would push out the user's recordings. */
  Session ofDemo(Demo demo) {
    if (demo.isAuto()) {
      // The collector would rather grow the heap than free the clusters of earlier rounds.
      System.gc();
    }
    ClusterConfig config = demo.cluster().apply(ownConfig.seed());
    return Session.of(
        options.clusters().apply(config.withAccess(ownConfig.access())),
        demo.isAuto() ? null : recordings,
        demo);
  }

  /** A drill for one person. */
  Session ofDrill(Drill drill, long seed) {
    ClusterConfig config = config(drill, seed);
    return Session.of(options.clusters().apply(config), recordings, drill, seed);
  }

  /**
   * Runs nodes as processes if the user or the drill asks for that. Checkpoints and damage need the
   * files on this machine.
   */
  private ClusterConfig forTrainee(ClusterConfig config) {
    return config
        .withAccess(ownConfig.access().withRole(AccessRole.OPERATOR))
        .withHosting(
            ownConfig.hosting().equals(Hosting.THREADS)
                ? config.hosting()
                : ownConfig.hosting().local());
  }
}
