package io.lifeboat.console.ui.kit.fx;

import javafx.application.Platform;

/** The JavaFX application thread. Nothing else in the console calls {@code Platform.runLater}. */
public final class FxThread {
  private FxThread() {}

  /** Runs a task on the JavaFX thread: immediately if called on that thread, otherwise later. */
  public static void run(Runnable task) {
    if (Platform.isFxApplicationThread()) {
      task.run();
    } else {
      Platform.runLater(task);
    }
  }

  /** Queues a task on the JavaFX thread. */
  public static void later(Runnable task) {
    Platform.runLater(task);
  }

  /** Asserts that the caller is on the JavaFX thread. */
  public static void require() {
    if (!Platform.isFxApplicationThread()) {
      throw new IllegalStateException(
          "must run on the JavaFX thread, not on " + Thread.currentThread().getName());
    }
  }
}
