package io.lifeboat.console.bootstrap;

import io.lifeboat.console.ui.fx.FxThread;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javafx.application.Platform;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops JavaFX. On a signal, JavaFX's own shutdown hook stops the renderer in the middle
 * of a frame, which then fails with a stack trace. That hook is therefore run between two frames.
 */
final class ToolkitLifecycle {
  private static final Logger log = LoggerFactory.getLogger(ToolkitLifecycle.class);
  private static final long FRAME_LIMIT_S = 2;

  private static volatile boolean exiting;

  private ToolkitLifecycle() {}

  /** Starts the toolkit, and runs a task on its thread. */
  static void startup(Runnable first) {
    Platform.startup(
        () -> {
          replaceShutdownHook();
          first.run();
        });
  }

  static void exit() {
    exiting = true;
    Platform.exit();
  }

  /** JavaFX has no public access to its hook. A test notices when the field is renamed. */
  static Field shutdownHookField() throws ReflectiveOperationException {
    Field field =
        Class.forName("com.sun.javafx.tk.quantum.QuantumToolkit").getDeclaredField("shutdownHook");
    field.setAccessible(true);
    return field;
  }

  private static void replaceShutdownHook() {
    try {
      Thread own = (Thread) shutdownHookField().get(com.sun.javafx.tk.Toolkit.getToolkit());
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> runBetweenFrames(own), "toolkit-shutdown"));
      Runtime.getRuntime().removeShutdownHook(own);
    } catch (ReflectiveOperationException | IllegalStateException e) {
      log.debug("JavaFX keeps its own shutdown hook", e);
    }
  }

  /** Running the hook a second time does nothing. */
  private static void runBetweenFrames(Runnable hook) {
    if (!exiting) {
      CompletableFuture<Void> stopped = new CompletableFuture<>();
      FxThread.later(
          () -> {
            hook.run();
            stopped.complete(null);
            // Later tasks would fail without the renderer, so the thread rests until the end.
            new Semaphore(0).acquireUninterruptibly();
          });
      stopped.completeOnTimeout(null, FRAME_LIMIT_S, TimeUnit.SECONDS).join();
    }
    hook.run();
  }

  /** Whether the process is ending. */
  static boolean isShuttingDown() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }
}
