package io.lifeboat.console.bootstrap;

import io.lifeboat.cluster.command.NemesisCommand.KillNode;
import io.lifeboat.cluster.command.Outcome;
import io.lifeboat.cluster.model.NodeId;
import io.lifeboat.cluster.storage.datadir.DataDirectory;
import io.lifeboat.console.application.diagnostics.smoke.SmokeProgress;
import io.lifeboat.console.application.diagnostics.smoke.SmokeStep;
import io.lifeboat.console.application.state.ConsoleState;
import io.lifeboat.console.ui.kit.fx.FxThread;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.animation.AnimationTimer;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Smoke-tests a console: waits until the window shows a leader, kills it through the command
 * service, waits for the next leader and closes the window.
 */
public final class SmokeTestRunner implements ConsoleObserver {
  /** By the third pulse, the first frame has been rendered. */
  private static final int PULSES_OF_A_FRAME = 3;

  private static final Duration CLOSING_LIMIT = Duration.ofSeconds(20);

  private final Consumer<SmokeProgress> progress;
  private final Duration limit;
  private final CountDownLatch done = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile SmokeStep awaited = SmokeStep.FIRST_FRAME;
  private volatile boolean failed;
  private int pulses;
  private @Nullable NodeId killed;
  private long killedTerm;

  /**
   * Creates the smoke test without starting it.
   *
   * @param progress receives each step, on any thread
   * @param limit the overall time limit
   */
  public SmokeTestRunner(Consumer<SmokeProgress> progress, Duration limit) {
    this.progress = progress;
    this.limit = limit;
  }

  /**
   * Runs the smoke test without touching the user's settings.
   *
   * @param progress receives each step, on any thread
   * @param limit the overall time limit, after which the console is stopped by force
   * @param consoles creates the console that keeps its preferences in this file
   * @return the exit code: that of the console if every step was reached
   */
  public static int runIsolated(
      Consumer<SmokeProgress> progress,
      Duration limit,
      Function<Path, ConsoleApplication> consoles) {
    JavaLogging.install();
    try {
      Path settings = DataDirectory.createTemporary();
      try {
        return new SmokeTestRunner(progress, limit)
            .run(consoles.apply(settings.resolve("preferences.json")));
      } finally {
        DataDirectory.removeTemporary(settings);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int run(ConsoleApplication application) {
    Thread.ofPlatform().daemon().name("smoke-limit").start(this::enforceTimeout);
    int code = application.run(this);
    ended.countDown();
    if (failed) {
      return ConsoleApplication.NOT_STARTED;
    }
    if (code != ConsoleApplication.ENDED || awaited != SmokeStep.CLOSED) {
      reportStep(awaited, false, "the console ended with exit code " + code);
      return ConsoleApplication.NOT_STARTED;
    }
    reportStep(SmokeStep.CLOSED, true, "");
    return code;
  }

  @Override
  public void onOpened(CompositionRoot console, Stage stage, Runnable quit) {
    new AnimationTimer() {
      @Override
      public void handle(long now) {
        poll(console);
        if (awaited == SmokeStep.CLOSED || failed) {
          stop();
          quit.run();
        }
      }
    }.start();
  }

  private void poll(CompositionRoot console) {
    pulses++;
    ConsoleState shown = console.display().shown();
    switch (awaited) {
      case FIRST_FRAME -> {
        if (pulses >= PULSES_OF_A_FRAME) {
          completeStep(SmokeStep.FIRST_LEADER, "");
        }
      }
      case FIRST_LEADER -> {
        NodeId leader = shown.service().leader();
        if (leader != null && shown.service().leaderReady()) {
          killed = leader;
          killedTerm = shown.service().term();
          completeStep(SmokeStep.LEADER_KILLED, leader.toString());
          kill(console, leader);
        }
      }
      case LEADER_KILLED -> {}
      case NEXT_LEADER -> {
        NodeId leader = shown.service().leader();
        if (leader != null
            && !leader.equals(killed)
            && shown.service().term() > killedTerm
            && shown.service().leaderReady()) {
          done.countDown();
          completeStep(SmokeStep.CLOSED, leader.toString());
        }
      }
      case CLOSED -> {}
    }
  }

  private void kill(CompositionRoot console, NodeId leader) {
    console
        .commands()
        .submit(new KillNode(leader, 0))
        .outcome()
        .thenAccept(outcome ->
            FxThread.run(() -> {
              if (outcome instanceof Outcome.Ok) {
                completeStep(SmokeStep.NEXT_LEADER, leader.toString());
              } else {
                fail(outcome.toString());
              }
            }));
  }

  /** Reports the step that was reached and starts waiting for the next. */
  private void completeStep(SmokeStep next, String detail) {
    reportStep(awaited, true, detail);
    awaited = next;
  }

  private void fail(String detail) {
    failed = true;
    done.countDown();
    reportStep(awaited, false, detail);
  }

  private void reportStep(SmokeStep step, boolean reached, String detail) {
    long now = System.currentTimeMillis();
    long start = ManagementFactory.getRuntimeMXBean().getStartTime();
    progress.accept(new SmokeProgress(step, reached, now - start, detail));
  }

  /** Stops the console after a timeout, gracefully if possible. */
  private void enforceTimeout() {
    try {
      if (!done.await(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        fail("not within " + limit.toSeconds() + " s");
      }
      if (!ended.await(CLOSING_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
        reportStep(SmokeStep.CLOSED, false, "not within " + CLOSING_LIMIT.toSeconds() + " s");
        Runtime.getRuntime().halt(ConsoleApplication.NOT_STARTED);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
