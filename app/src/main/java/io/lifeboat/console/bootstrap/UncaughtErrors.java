package io.lifeboat.console.bootstrap;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs errors that no code has caught. Only the first one is shown to the user. */
final class UncaughtErrors implements Thread.UncaughtExceptionHandler {
  private static final Logger log = LoggerFactory.getLogger(UncaughtErrors.class);

  private final Consumer<Throwable> show;
  private final AtomicBoolean shown = new AtomicBoolean();

  /**
   * @param show called on the thread of the first error
   */
  UncaughtErrors(Consumer<Throwable> show) {
    this.show = show;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable error) {
    // After Ctrl+C, JavaFX stops its renderer while a frame may still be under way.
    if (error instanceof RejectedExecutionException && isShuttingDown()) {
      log.debug("A task came too late", error);
      return;
    }
    log.error("LB-001: uncaught in thread {}", thread.getName(), error);
    if (shown.compareAndSet(false, true)) {
      show.accept(error);
    }
  }

  private static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }
}
