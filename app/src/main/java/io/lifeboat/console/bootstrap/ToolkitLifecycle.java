package io.lifeboat.console.bootstrap;

import io.lifeboat.console.application.diagnostics.NoWindowException;
import io.lifeboat.console.ui.kit.fx.FxThread;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
  private static final long START_LIMIT_S = 30;
  private static final long WINDOW_LIMIT_S = 120;

  private static volatile boolean exiting;

  private ToolkitLifecycle() {}

  /**
   * Starts the toolkit, and waits until a task has run on its thread.
   *
   * @throws NoWindowException if either fails, or the toolkit does not respond
   */
  static void startup(Runnable first) {
    CompletableFuture<Void> started = new CompletableFuture<>();
    CompletableFuture<Void> ran = new CompletableFuture<>();
    Thread.UncaughtExceptionHandler usual = Thread.getDefaultUncaughtExceptionHandler();
    // If one of JavaFX's threads dies during the start, Platform.startup never returns.
    Thread.setDefaultUncaughtExceptionHandler((thread, e) -> started.completeExceptionally(e));
    Runnable task =
        () -> {
          Thread.setDefaultUncaughtExceptionHandler(usual);
          started.complete(null);
          try {
            replaceShutdownHook();
            setApplicationName();
            first.run();
            ran.complete(null);
          } catch (RuntimeException | Error e) {
            ran.completeExceptionally(e);
          }
        };
    Thread.ofPlatform().name("toolkit-start").start(() -> Platform.startup(task));
    try {
      started.orTimeout(START_LIMIT_S, TimeUnit.SECONDS).join();
      ran.orTimeout(WINDOW_LIMIT_S, TimeUnit.SECONDS).join();
    } catch (CompletionException e) {
      if (isShuttingDown()) {
        log.info("A signal came while the window was opening", e);
        return;
      }
      // The command line reports it in one sentence, so the terminal gets no log line.
      log.info("LB-005: the window could not be opened", e);
      throw new NoWindowException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Desktops match a window to its desktop entry by this name (WM_CLASS), by default "java". */
  private static void setApplicationName() {
    try {
      com.sun.glass.ui.Application.GetApplication().setName("Lifeboat");
    } catch (IllegalAccessError e) {
      log.debug("JavaFX runs as modules, and keeps its default name", e);
    }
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
    } catch (ReflectiveOperationException
        | InaccessibleObjectException
        | IllegalAccessError
        | IllegalStateException e) {
      log.debug("JavaFX keeps its own shutdown hook", e);
    }
  }

  /** Running the hook a second time does nothing. */
  private static void runBetweenFrames(Runnable hook) {
    if (!exiting) {
      CompletableFuture<Void> stopped = new CompletableFuture<>();
      FxThread.later(() -> {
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
