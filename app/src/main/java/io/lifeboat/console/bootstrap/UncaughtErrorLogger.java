package io.lifeboat.console.bootstrap;

import io.lifeboat.console.cli.installation.MemoryWatchdog;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs errors that no code has caught. Only the first one is shown to the user. */
final class UncaughtErrorLogger implements Thread.UncaughtExceptionHandler {
  private static final Logger log = LoggerFactory.getLogger(UncaughtErrorLogger.class);

  private final Consumer<Throwable> show;
  private final AtomicBoolean shown = new AtomicBoolean();

  /**
   * @param show called on the thread of the first error
   */
  UncaughtErrorLogger(Consumer<Throwable> show) {
    this.show = show;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable error) {
    if (MemoryWatchdog.takes(error)) {
      return;
    }
    // After a signal, the cluster and the renderer are closed under a window that is still open.
    if (ToolkitLifecycle.isShuttingDown()) {
      log.info("A task in thread {} came after the signal to end", thread.getName(), error);
      return;
    }
    log.error("LB-001: uncaught in thread {}", thread.getName(), error);
    if (shown.compareAndSet(false, true)) {
      show.accept(error);
    }
  }
}
