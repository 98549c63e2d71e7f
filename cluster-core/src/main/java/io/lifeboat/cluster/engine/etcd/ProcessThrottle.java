package io.lifeboat.cluster.engine.etcd;

import io.lifeboat.cluster.engine.ProgramLauncher;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Suspends one process or delays its flushes, until that is turned off. Thread-safe. */
final class ProcessThrottle {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessThrottle.class);
  private static final Pattern DELAYED = Pattern.compile("\\(DELAYED\\) <(\\d{1,6}\\.\\d+)>");
  private static final long TURN_MS = 20;
  private static final long START_MS = 500;
  private static final long ATTACH_AGAIN_MS = 200;

  private final ProgramLauncher.Running process;
  private final ProgramLauncher launcher;

  /** Each completes when its delay is to end. */
  private CompletableFuture<Void> diskDelay = CompletableFuture.completedFuture(null);

  private CompletableFuture<Void> starvation = CompletableFuture.completedFuture(null);
  private boolean isFrozen;
  private boolean isClosed;

  ProcessThrottle(ProgramLauncher.Running process, ProgramLauncher launcher) {
    this.process = process;
    this.launcher = launcher;
  }

  synchronized void setFrozen(boolean frozen) {
    isFrozen = frozen;
    process.setSuspended(frozen);
  }

  synchronized boolean suspends() {
    return isFrozen || !starvation.isDone();
  }

  /** Returns the milliseconds of the first delayed flush; 0 ends the delay. */
  synchronized CompletableFuture<Long> delayFlushes(int delayMs) {
    CompletableFuture<Long> first = new CompletableFuture<>();
    diskDelay.complete(null);
    diskDelay = repeat(delayMs, first, end -> trace(delayMs, first, end));
    return first;
  }

  /** Returns the milliseconds of the first stop; 0 ends the stops. */
  synchronized CompletableFuture<Long> starve(int pauseMs) {
    CompletableFuture<Long> first = new CompletableFuture<>();
    starvation.complete(null);
    process.setSuspended(isFrozen);
    starvation = repeat(pauseMs, first, end -> stopOnce(pauseMs, first, end));
    return first;
  }

  private CompletableFuture<Void> repeat(
      int ms, CompletableFuture<Long> first, Consumer<CompletableFuture<Void>> round) {
    CompletableFuture<Void> end = new CompletableFuture<>();
    if (ms == 0 || isClosed) {
      end.complete(null);
    }
    Thread.ofVirtual()
        .name("etcd-throttle")
        .start(() -> {
          while (!end.isDone()) {
            round.accept(end);
          }
          first.cancel(false);
        });
    return end;
  }

  /** Lasts as long as one tracer. Killing that mends no disk, so another one follows. */
  private void trace(int delayMs, CompletableFuture<Long> first, CompletableFuture<Void> end) {
    try {
      ProgramLauncher.Running tracer =
          launcher.launch(
              "strace",
              Strace.installed().delayFlushes(process.pid(), delayMs),
              line -> {
                Matcher delayed = DELAYED.matcher(line);
                if (delayed.find()) {
                  first.complete(Math.round(1_000 * Double.parseDouble(delayed.group(1))));
                }
              });
      // strace forks a probe as it starts, which would stay if it were killed just then.
      Polling.pause(START_MS);
      CompletableFuture.anyOf(tracer.onExit(), end).join();
      tracer.kill();
    } catch (IOException e) {
      LOG.debug("strace has not started", e);
    }
    Polling.pause(ATTACH_AGAIN_MS);
  }

  private void stopOnce(int pauseMs, CompletableFuture<Long> first, CompletableFuture<Void> end) {
    long startNanos = System.nanoTime();
    setStopped(true, end);
    Polling.pause(pauseMs);
    setStopped(false, end);
    first.complete(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
    Polling.pause(TURN_MS);
  }

  private synchronized void setStopped(boolean stopped, CompletableFuture<Void> end) {
    if (!end.isDone()) {
      process.setSuspended(stopped || isFrozen);
    }
  }

  /** Call this when the process ends or is about to. */
  synchronized void close() {
    isClosed = true;
    diskDelay.complete(null);
    starvation.complete(null);
  }
}
