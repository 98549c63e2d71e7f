package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.diagnostics.bench.Sleeper;
import io.lifeboat.console.application.recording.Recordings;
import io.lifeboat.console.application.settings.Preferences;
import io.lifeboat.console.application.settings.PreferencesStore;
import io.lifeboat.console.ui.kit.fx.FxThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import javafx.animation.AnimationTimer;
import javafx.stage.Stage;

/** Runs a benchmark in a console after its first frame, and then closes the console. */
public final class BenchmarkRunner implements ConsoleObserver {
  private final Benchmark benchmark;
  private final Path recordings;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Measures a console on a separate thread. */
  public interface Benchmark {
    void run(CompositionRoot console, Stage stage, Path recordings, Sleeper sleeper)
        throws InterruptedException;

    /** Called after the console has ended. */
    default void cleanUp() {}
  }

  private BenchmarkRunner(Benchmark benchmark, Path recordings) {
    this.benchmark = benchmark;
    this.recordings = recordings;
  }

  /**
   * Measures a console without touching the user's settings and recordings.
   *
   * @param consoles creates the console with this file of preferences and these recordings
   * @return the exit code of the console
   */
  public static int runIsolated(
      Benchmark benchmark, BiFunction<Path, Recordings, ConsoleApplication> consoles) {
    try {
      Path folder = DataDirectory.createTemporary();
      try {
        Path preferences = folder.resolve("preferences.json");
        new PreferencesStore(preferences)
            .save(Preferences.defaults(Locale.getDefault()).withTourSeen(true));
        BenchmarkRunner visit = new BenchmarkRunner(benchmark, folder.resolve("recordings"));
        int code = consoles.apply(preferences, new Recordings(visit.recordings)).run(visit);
        visit.closed.countDown();
        return code;
      } finally {
        benchmark.cleanUp();
        Session.deleteDirectory(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void onOpened(CompositionRoot console, Stage stage, Runnable quit) {
    Thread bench =
        Thread.ofPlatform()
            .daemon()
            .name("console-bench")
            .unstarted(() -> run(console, stage, quit));
    new AnimationTimer() {
      private int frames;

      @Override
      public void handle(long now) {
        // The third pulse waits until the first one's frame has been rendered.
        if (++frames == 3) {
          stop();
          bench.start();
        }
      }
    }.start();
  }

  private void run(CompositionRoot console, Stage stage, Runnable quit) {
    try {
      benchmark.run(console, stage, recordings, this::sleep);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      FxThread.later(quit);
    }
  }

  private void sleep(Duration time) throws InterruptedException {
    if (closed.await(time.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new InterruptedException("the console was closed");
    }
  }
}
