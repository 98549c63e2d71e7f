package io.lifeboat.console.application.scenario.comparison;

import io.lifeboat.cluster.concurrent.Threads;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work on its own thread. It is interrupted only once, because a second interrupt would disrupt its
 * cleanup.
 */
final class BackgroundTask {
  private static final Logger log = LoggerFactory.getLogger(BackgroundTask.class);
  private static final long MAX_ENDING_MS = 10_000;

  private final Thread thread;
  private boolean interrupted;

  /**
   * @param onEnd gets the result on the task's thread, or null if the work has thrown
   */
  <T> BackgroundTask(ThreadFactory threads, Supplier<T> work, Consumer<@Nullable T> onEnd) {
    thread =
        threads.newThread(() -> {
          T result = null;
          try {
            result = work.get();
          } finally {
            onEnd.accept(result);
          }
        });
  }

  void start() {
    thread.start();
  }

  synchronized void interrupt() {
    if (!interrupted) {
      interrupted = true;
      thread.interrupt();
    }
  }

  void interruptAndWait() {
    interrupt();
    if (!Threads.join(thread, MAX_ENDING_MS)) {
      log.warn("A comparison was still under way when the console ended");
    }
  }
}
