package io.lifeboat.console.ui.kit.fx;

import io.lifeboat.console.application.diagnostics.smoke.Responsiveness;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pings the JavaFX thread and logs its stack to the log file when it is {@linkplain
 * Responsiveness#TOO_SLOW too slow}. Only one ping is pending, so a blocked thread is reported
 * once. Pauses of the whole machine also delay the watchdog and are ignored.
 */
public final class FxWatchdog implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(FxWatchdog.class);
  private static final long LIMIT_NANOS = Responsiveness.TOO_SLOW.toNanos();
  private static final long PERIOD_NANOS = 200_000_000L;

  /** After this delay the thread may be stuck, so it is logged without waiting for the answer. */
  private static final long HANGS_NANOS = 10_000_000_000L;

  private final StallAggregator stalls = new StallAggregator();
  private volatile boolean closed;
  private volatile long answeredAt;
  private volatile @Nullable Thread fxThread;
  private final Thread thread = new Thread(this::watch, "fx-watchdog");

  public void start() {
    thread.setDaemon(true);
    thread.start();
  }

  private void watch() {
    while (!closed) {
      long asked = System.nanoTime();
      FxThread.later(() -> {
        fxThread = Thread.currentThread();
        answeredAt = System.nanoTime();
      });
      LockSupport.parkNanos(LIMIT_NANOS);
      boolean paused = System.nanoTime() - asked > 2 * LIMIT_NANOS;
      if (answeredAt - asked < 0 && fxThread != null && !paused) {
        report(asked);
      }
      stalls.flushIfFinished(System.nanoTime()).ifPresent(log::info);
      LockSupport.parkNanos(PERIOD_NANOS);
    }
    stalls.flush().ifPresent(log::info);
  }

  private void report(long asked) {
    Thread fx = fxThread;
    StackTraceElement[] stack = fx == null ? null : fx.getStackTrace();
    boolean logged = false;
    while (!closed && answeredAt - asked < 0) {
      LockSupport.parkNanos(5_000_000L);
      long waited = System.nanoTime() - asked;
      if (!logged && waited > HANGS_NANOS) {
        logged = true;
        stalls.add(asked + waited, waited, stack);
        stalls.flush().ifPresent(log::info);
      }
    }
    long now = System.nanoTime();
    if (now - asked < LIMIT_NANOS || closed) {
      return;
    }
    stalls.add(now, now - asked, stack);
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
